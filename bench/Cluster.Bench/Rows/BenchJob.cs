using System.Globalization;
using ActorCluster.Jobs;

namespace ActorCluster.Bench.Rows;

/// <summary>Does nothing, for as many milliseconds as its input begins with.</summary>
internal sealed class BenchJob : IJob
{
    public const string Kind = "wait",
        Wanted = "--Bench:Jobs=true";

    public async Task<string> RunAsync(JobRun run, CancellationToken stop)
    {
        await Task.Delay(int.Parse(run.Input.Split(' ')[0], CultureInfo.InvariantCulture), stop).ConfigureAwait(false);
        return "";
    }
}
