using ActorCluster.Background;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>Removes the rows of deleted entities, except for their last event, the tombstone. Thread-safe.</summary>
/// <remarks>
/// The rows are first emptied, and deleted only some minutes later. Until then their keys fence off a former owner's
/// write that is under way, and readers by position meet no gap. A row of <see cref="TimerTable"/> without a kind
/// records the work that is left.
/// </remarks>
internal sealed class DeletedEntities(JournalStore journal, TimeProvider clock)
{
    private const string NoKind = "";
    private const int RowsPerCommit = 2_000;
    private const int EntitiesPerStep = 50;
    private const int EmptyRowsKeptMs = 600_000;
    private const int WaitForFeedsMs = 86_400_000;

    private readonly StoreReader _reader = new(journal.Address, connectionsMax: 1);
    private readonly TimerTable _timers = new(journal.Address);
    private readonly string _journal = journal.Address.Table(JournalSchema.Journal);

    private long NowUnixMs => clock.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Returns the statements for the commit of a tombstone.</summary>
    public StoreStatement[] WithTombstone(string id, long seq) =>
        [_timers.Set(id, NoKind, seq, NowUnixMs + EmptyRowsKeptMs), Empty(id, seq), DeleteSnapshots(id)];

    /// <summary>
    /// Empties the events that were too many for the tombstone's commit, and deletes a snapshot that has raced it.
    /// </summary>
    public async Task EmptyTheRestAsync(string id, long tombstone)
    {
        for (var before = tombstone - RowsPerCommit; before > 1; before -= RowsPerCommit)
            await WriteAsync([Empty(id, before)], RowsPerCommit).ConfigureAwait(false);
        await WriteAsync([DeleteSnapshots(id)], 1).ConfigureAwait(false);
    }

    /// <summary>Empties the events of deletions that were interrupted after their tombstone's commit.</summary>
    public async Task FinishInterruptedAsync()
    {
        var query = new StoreStatement(
            $"""
            SELECT t.persistence_id, t.seq FROM {journal.Address.Table(TimerTable.Name)} t
            WHERE t.kind = '' AND t.seq > {RowsPerCommit} AND EXISTS (
                SELECT 1 FROM {_journal}
                WHERE persistence_id = t.persistence_id AND sequence_number = 1 AND NOT deleted)
            """
        );
        var interrupted = await _reader
            .ReadAsync(query, row => (row.GetString(0), row.GetInt64(1)))
            .ConfigureAwait(false);
        foreach (var (id, tombstone) in interrupted)
            await EmptyTheRestAsync(id, tombstone).ConfigureAwait(false);
    }

    public async Task<NextStep> PurgeAsync()
    {
        var due = await _timers.DueAsync(_reader, NoKind, NowUnixMs, EntitiesPerStep).ConfigureAwait(false);
        await Task.WhenAll(due.Select(entity => PurgeAsync(entity.Id, entity.Seq))).ConfigureAwait(false);
        return NextStep.SoonIf(due.Count == EntitiesPerStep);
    }

    /// <summary>
    /// Deletes the oldest rows first, so that no event is left whose successor could be written anew.
    /// </summary>
    private async Task PurgeAsync(string id, long tombstone)
    {
        await EmptyTheRestAsync(id, tombstone).ConfigureAwait(false);
        if (await IsAwaitedByAFeedAsync(id, tombstone).ConfigureAwait(false))
        {
            await WriteAsync([_timers.Reschedule(id, tombstone, NowUnixMs + WaitForFeedsMs)], 1).ConfigureAwait(false);
            return;
        }

        for (var first = 1L; first < tombstone; first += RowsPerCommit)
        {
            var before = Math.Min(first + RowsPerCommit, tombstone);
            var delete = new StoreStatement(
                $"DELETE FROM {_journal} WHERE persistence_id = @id AND sequence_number < @before AND deleted",
                ("id", id),
                ("before", before)
            );
            await WriteAsync([delete], (int)(before - first)).ConfigureAwait(false);
        }

        await WriteAsync([_timers.Reschedule(id, tombstone, due: 0)], 1).ConfigureAwait(false);
    }

    /// <summary>A feed handler's progress refers to the rows that it waits at, and is lost with them.</summary>
    private async Task<bool> IsAwaitedByAFeedAsync(string id, long tombstone)
    {
        var query = new StoreStatement(
            $"""
            SELECT 1 FROM {_journal}
            WHERE persistence_id = @id AND sequence_number = @last
                AND NOT ({FeedCursorTable.HaveProcessed(journal.Address)})
            """,
            ("id", id),
            ("last", tombstone - 1)
        );
        return await _reader.ReadAsync(query, _ => true).ConfigureAwait(false) is not [];
    }

    /// <summary>The last condition protects the entity if a failover of the database has undone its deletion.</summary>
    private StoreStatement Empty(string id, long before) =>
        new(
            $"""
            UPDATE {_journal} SET deleted = TRUE, message = @nothing
            WHERE persistence_id = @id AND sequence_number < @before AND sequence_number >= @before - {RowsPerCommit}
                AND NOT deleted
                AND EXISTS (
                    SELECT 1 FROM {journal.Address.Table(TimerTable.Name)} WHERE persistence_id = @id AND kind = '')
            """,
            ("id", id),
            ("before", before),
            ("nothing", Array.Empty<byte>())
        );

    private StoreStatement DeleteSnapshots(string id) =>
        new($"DELETE FROM {journal.Address.Table(JournalSchema.Snapshots)} WHERE persistence_id = @id", ("id", id));

    private Task WriteAsync(StoreStatement[] statements, int rows) =>
        journal.WriteAsync(new StatementWork(statements, CancellationToken.None) { ExpectedRows = rows });
}
