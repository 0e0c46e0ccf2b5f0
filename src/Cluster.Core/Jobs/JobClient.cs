using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary><see cref="IJobs"/> over this node.</summary>
internal sealed class JobClient(NodeState node, Task<JobIntake> intake, TimeSpan askTimeout) : IJobs
{
    private const int PauseFirstMs = 10,
        PauseLastMs = 1_000;

    public async Task<Guid> SubmitAsync(
        string kind,
        string input = "",
        Guid? id = null,
        CancellationToken cancel = default
    )
    {
        ArgumentNullException.ThrowIfNull(kind);
        ArgumentNullException.ThrowIfNull(input);
        if (JobText.Fault(input) is { } fault)
            throw new ArgumentException($"The input {fault}");
        var job = new NewJob(id ?? Guid.CreateVersion7(), kind.Trim().ToLowerInvariant(), input);
        using var span = Spans.OfJob("send", job.Kind, job.Id, ActivityKind.Producer);
        await (await IntakeAsync(cancel).ConfigureAwait(false))
            .AddAsync(job with { Trace = span?.Id ?? "" })
            .WaitAsync(cancel)
            .ConfigureAwait(false);
        return job.Id;
    }

    public Task<Job?> FindAsync(Guid id, CancellationToken cancel = default) =>
        CallAsync(writes: false, ledger => ledger.FindAsync(id), cancel);

    public async Task<Job?> WaitAsync(Guid id, CancellationToken cancel = default)
    {
        for (var pause = PauseFirstMs; ; pause = Math.Min(pause * 3 / 2, PauseLastMs))
        {
            try
            {
                if (await FindAsync(id, cancel).ConfigureAwait(false) is var job and not { HasEnded: false })
                    return job;
            }
            catch (JobException) when (!node.IsStopping)
            {
                pause = PauseLastMs;
            }
            await Task.Delay(pause, cancel).ConfigureAwait(false);
        }
    }

    public Task<bool> CancelAsync(Guid id, CancellationToken cancel = default) =>
        CallAsync(writes: true, ledger => ledger.CancelAsync(id), cancel);

    public Task<bool> RetryAsync(Guid id, CancellationToken cancel = default) =>
        CallAsync(writes: true, ledger => ledger.RetryAsync(id), cancel);

    /// <summary>A call that comes before the node is in waits as one to a room does.</summary>
    private async Task<JobIntake> IntakeAsync(CancellationToken cancel)
    {
        if (node.Membership?.StoreFault is { } fault)
            throw new JobException($"The database is unavailable: {fault}", false);
        try
        {
            return await intake.WaitAsync(askTimeout, cancel).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            throw new JobException(node.NotStarted ?? "This node is no member yet.", false);
        }
    }

    private async Task<T> CallAsync<T>(bool writes, Func<JobTable, Task<T>> call, CancellationToken cancel)
    {
        await IntakeAsync(cancel).ConfigureAwait(false);
        var line = node.AdminLine;
        try
        {
            var answer = writes
                ? line.WriteAsync(db => call(new(line.Store, db)))
                : line.ReadAsync(db => call(new(line.Store, db)));
            return await answer.WaitAsync(cancel).ConfigureAwait(false);
        }
        catch (StoreUnavailableException away)
        {
            throw new JobException($"The database is unavailable: {away.Message}", writes);
        }
    }
}
