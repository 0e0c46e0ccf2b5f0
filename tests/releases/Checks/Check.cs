using System.Diagnostics;
using System.Globalization;

namespace ActorCluster.Releases;

/// <summary>One thing that a release stored or offered, and that this build must keep.</summary>
/// <param name="Sentence">False if it is broken.</param>
/// <param name="Run">Throws if it is broken.</param>
internal sealed record Check(string Sentence, Func<Task> Run)
{
    /// <summary>Runs checks, and prints a line for each and one for all.</summary>
    /// <param name="checks">They begin in this order.</param>
    /// <param name="atOnce">More than 1 only for checks that share no files.</param>
    /// <returns>0 if all hold, else 1.</returns>
    public static async Task<int> RunAsync(IEnumerable<Check> checks, int atOnce = 1)
    {
        var passed = 0;
        var failed = 0;
        await Parallel.ForEachAsync(checks, new ParallelOptions { MaxDegreeOfParallelism = atOnce }, async (check, _) =>
        {
            var started = Stopwatch.GetTimestamp();
            try
            {
                await check.Run();
                Interlocked.Increment(ref passed);
                var seconds = Stopwatch.GetElapsedTime(started).TotalSeconds;
                Console.WriteLine(
                    string.Create(CultureInfo.InvariantCulture, $"ok      {check.Sentence} ({seconds:0} s)")
                );
            }
            catch (Exception e)
            {
                Interlocked.Increment(ref failed);
                Console.WriteLine($"FAILED  {check.Sentence}\n{(e is DifferenceException ? e.Message : e)}");
            }
        });
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"{passed} passed, {failed} failed"));
        return failed == 0 ? 0 : 1;
    }
}

/// <summary>An answer differs from the released build's.</summary>
internal sealed class DifferenceException(string message) : Exception(message);
