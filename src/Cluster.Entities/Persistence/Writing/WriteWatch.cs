using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Persistence;

/// <summary>
/// After a failed write, probes the journal until it accepts writes again. This way a single lost connection raises no
/// alarm, but a full disk does.
/// </summary>
internal sealed class WriteWatch(JournalStore journal, string node, ILogger log)
{
    /// <summary>
    /// The size of a probe's row. It exceeds the free space in partly filled pages, so that the probe needs new disk
    /// space, as real messages do, and fails on a full disk.
    /// </summary>
    private const int ProbeBytes = 128 * 1024;

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(250);

    public async Task RunAsync(CancellationToken stop)
    {
        var health = journal.Address.Health;
        for (; ; await Task.Delay(TimerAlignment.UntilNextTick(s_pollInterval), stop).ConfigureAwait(false))
        {
            if (health.TakeRaisedSequence() is > 0 and var position)
                log.SequenceRaised(position);
            // Probe only if a write may have failed since the last round, or if the last probe has failed.
            if (!health.TakeSuspicion())
                continue;
            var previousFailure = health.ProbeFailure;
            // Probe twice, since each of the writer's two connections may have been lost.
            var failure = await ProbeAsync(stop).ConfigureAwait(false);
            if (failure is not null)
                failure = await ProbeAsync(stop).ConfigureAwait(false);
            health.ProbeFailure = failure;
            if (failure is null)
                health.TakeSuspicion(); // A failed first probe must not trigger another round.
            if (previousFailure is null && failure is not null)
                log.WritesFail(failure);
            if (previousFailure is not null && failure is null)
                log.WritesSucceed();
        }
    }

    /// <summary>Writes a row and deletes it in the same commit. Returns why that failed, or null.</summary>
    private async Task<string?> ProbeAsync(CancellationToken stop)
    {
        var table = journal.Address.Table(JournalSchema.Journal);
        var id = $"room/\u0001probe {node}";
        StoreStatement[] statements =
        [
            new(
                $"""
                INSERT INTO {table}(persistence_id, sequence_number, created, message, deleted)
                VALUES(@id, 1, 0, @bytes, @yes)
                """,
                ("id", id),
                ("bytes", RandomNumberGenerator.GetBytes(ProbeBytes)),
                ("yes", true)
            ),
            new($"DELETE FROM {table} WHERE persistence_id = @id", ("id", id)),
        ];
        try
        {
            await journal.WriteAsync(new StatementWork(statements, stop)).WaitAsync(stop).ConfigureAwait(false);
            return null;
        }
        catch (Exception cause) when (StoreErrors.IsDatabaseFailure(cause))
        {
            return StoreErrors.Describe(cause);
        }
    }
}
