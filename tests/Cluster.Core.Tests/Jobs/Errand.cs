using ActorCluster.Jobs;

namespace ActorCluster.Tests.Jobs;

/// <summary>Behaves as its input says.</summary>
internal sealed class Errand : IJob
{
    public async Task<string> RunAsync(JobRun run, CancellationToken stop)
    {
        run.Progress = 0.5;
        if (run.Input == "waits" || (run.Input, run.Attempt) == ("waits once", 1))
            await Task.Delay(Timeout.Infinite, stop);
        return (run.Input, run.Attempt) switch
        {
            ("throws twice", < 3) => throw new IOException("no\0\npaper"),
            ("times out", _) => throw new TaskCanceledException("no answer"),
            ("hangs", _) => await new TaskCompletionSource<string>().Task,
            ("returns 100 MB", _) => new string('x', 50_000_000),
            _ => $"{run.Id} {run.Input}",
        };
    }
}
