using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Entities;

/// <summary>
/// Wakes the entities of one kind whose timers are due. Two nodes may do so at once, since the entity fires each timer once.
/// </summary>
internal sealed partial class TimerPoller(string kind, EntityHost host, TimerTable timers, JournalStore writer, ILogger log)
{
    private const int PollEveryMs = 250;
    private const int AtOnce = 256;

    /// <summary>A timer whose rules fail waits so long, so that it does not hold up the others.</summary>
    private const int RetryFailedAfterMs = 60_000;

    private long NowUnixMs => host.Setup.Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <param name="isInCharge">Whether this node is the one to poll.</param>
    /// <param name="stop">Ends it.</param>
    public async Task RunAsync(Func<bool> isInCharge, CancellationToken stop)
    {
        while (true)
        {
            var hasMore = isInCharge() && !host.Setup.Journal.IsAway() && await WakeSomeAsync().WaitAsync(stop).ConfigureAwait(false);
            if (!hasMore) await Task.Delay(PollEveryMs, stop).ConfigureAwait(false);
        }
    }

    [LoggerMessage(2370, LogLevel.Warning, "The timer of entity {Entity} has failed, and is tried again in a minute: {Reason}")]
    private static partial void TimerFailed(ILogger log, string entity, string reason);

    /// <summary>True if more rows may be due.</summary>
    private async Task<bool> WakeSomeAsync()
    {
        try
        {
            var due = await timers.DueAsync(host.Setup.Journal.Reader, kind, NowUnixMs, AtOnce).ConfigureAwait(false);
            await Task.WhenAll(due.Select(row => WakeAsync(row.Id, row.Seq))).ConfigureAwait(false);
            return due.Count == AtOnce;
        }
        catch (Exception cause) when (cause is HostException || StoreErrors.IsOfTheStore(cause))
        {
            return false; // The node reports that the database or a member fails, and the rows stay.
        }
    }

    private async Task WakeAsync(string id, long seq)
    {
        var key = EntityKind.KeyOfPersistenceId(id);
        JsonResult result;
        try
        {
            result = await JsonQuery.AskAsync(host.Calls, key).ConfigureAwait(false);
        }
        catch (HostException failure) when (!failure.IsRetryable)
        {
            result = new JsonResult(0) { Error = failure.Message };
        }

        if (result.Error is not null) TimerFailed(log, EntityKind.Describe(key), result.Error);
        var next = result.Error is null ? result.TimerDue : NowUnixMs + RetryFailedAfterMs;
        await writer.WriteAsync(new StatementWork(timers.Move(id, seq, next), CancellationToken.None)).ConfigureAwait(false);
    }
}
