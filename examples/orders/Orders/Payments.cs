using ActorCluster.Jobs;

namespace Orders;

// These jobs stand in for a payment provider. A job may be attempted twice, so give a real provider run.Id as its
// idempotency key.
public sealed class Charge : IJob
{
    public const string Approved = "Approved";

    public async Task<string> RunAsync(JobRun run, CancellationToken cancel)
    {
        await Task.Delay(TimeSpan.FromSeconds(3), cancel);
        return int.Parse(run.Input) <= 100 ? Approved : "Declined";
    }
}

public sealed class Refund : IJob
{
    public Task<string> RunAsync(JobRun run, CancellationToken cancel) => Task.FromResult($"Refunded {run.Input}");
}
