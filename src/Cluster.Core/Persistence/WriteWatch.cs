using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Persistence;

/// <summary>After a failed write, probes the journal until it takes writes again. So one lost connection raises no alarm, and a full disk does.</summary>
internal sealed class WriteWatch(JournalStore journal, string node, ILogger log)
{
    /// <summary>More than the room that is left in partly filled pages: a probe must need new space, as messages do.</summary>
    private const int ProbeBytes = 128 * 1024;

    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(250);

    public async Task RunAsync(CancellationToken stop)
    {
        var health = journal.Address.Health;
        for (; ; await Task.Delay(Beat.Until(LookEvery), stop).ConfigureAwait(false))
        {
            if (health.TakeRaisedSequence() is > 0 and var position)
                log.SequenceRaised(position);
            if (!health.TakeSuspicion())
                continue;
            var before = health.ProbeFailure;
            // Twice, since each of the writer's connections may have been lost.
            var now = await ProbeAsync(stop).ConfigureAwait(false) is null
                ? null
                : await ProbeAsync(stop).ConfigureAwait(false);
            health.ProbeFailure = now;
            if (now is null)
                health.TakeSuspicion(); // Its own failures are no reason for the next probe.
            if (before is null && now is not null)
                log.WritesFail(now);
            if (before is not null && now is null)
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
                $"INSERT INTO {table}(persistence_id, sequence_number, created, message, deleted) VALUES(@id, 1, 0, @bytes, @yes)",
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
        catch (Exception cause) when (StoreErrors.IsOfTheStore(cause))
        {
            return StoreErrors.Describe(cause);
        }
    }
}
