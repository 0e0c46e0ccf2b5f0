using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorCluster.Releases;

/// <summary>What a program expects of the answers it gets.</summary>
internal static class Expect
{
    private const int ShownMax = 20;

    public static void Equal<T>(T expected, T actual, [CallerArgumentExpression(nameof(actual))] string what = "")
    {
        if (!EqualityComparer<T>.Default.Equals(expected, actual))
            throw new DifferenceException($"{what}\n  was  {expected}\n  is   {actual}");
    }

    public static void Sequence<T>(
        IEnumerable<T> expected,
        IEnumerable<T> actual,
        [CallerArgumentExpression(nameof(actual))] string what = ""
    ) => Equal(string.Join(", ", expected), string.Join(", ", actual), what);

    public static void True(bool holds, [CallerArgumentExpression(nameof(holds))] string what = "")
    {
        if (!holds)
            throw new DifferenceException($"{what}\n  does not hold any more");
    }

    /// <summary>Each recorded line is among today's; there may be more.</summary>
    public static void Contains(IEnumerable<string> today, IEnumerable<string> recorded)
    {
        var lost = recorded.Except(today).ToList();
        if (lost.Count == 0)
            return;
        var shown = string.Concat(lost.Take(ShownMax).Select(line => $"\n  {line}"));
        throw new DifferenceException($"{lost.Count} are gone:{shown}{(lost.Count > ShownMax ? "\n  ..." : "")}");
    }

    public static async Task<T> ThrowsAsync<T>(
        Func<Task> call,
        [CallerArgumentExpression(nameof(call))] string what = ""
    )
        where T : Exception
    {
        try
        {
            await call();
        }
        catch (T expected)
        {
            return expected;
        }
        throw new DifferenceException($"{what}\n  threw a {typeof(T).Name} and does not any more");
    }

    /// <summary>Looks until it is so.</summary>
    public static Task UntilAsync(string expected, Func<Task<bool>> holds, int seconds = 30) =>
        UntilAsync(expected, holds, isSo => isSo, seconds);

    /// <summary>Polls a value. The error shows the last one.</summary>
    public static async Task UntilAsync<T>(string expected, Func<Task<T>> look, Func<T, bool> isSo, int seconds = 30)
    {
        for (var started = Stopwatch.GetTimestamp(); await look() is var found && !isSo(found); await Task.Delay(20))
        {
            if (Stopwatch.GetElapsedTime(started).TotalSeconds > seconds)
                throw new DifferenceException($"Within {seconds} s: {expected}. Found: {found}");
        }
    }
}
