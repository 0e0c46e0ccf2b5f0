using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Removes the events and files before the tombstones of deleted rooms. Any node can continue an interrupted pass, and
/// several may run at once.
/// </summary>
/// <remarks>
/// Events go oldest first, so a former actor's write either collides or lacks its predecessor. The search index, the
/// mentions and the unread counts drop their rows by themselves, as after the retention.
/// </remarks>
internal sealed class RoomPurge(JournalStore journal, TimeProvider time)
{
    private const int RoomsPerPass = 100;
    private const int RowsPerCommit = 500;

    /// <summary>This lets streams reach the tombstone, and outlasts an actor on a node that is being downed.</summary>
    private static readonly TimeSpan s_delay = TimeSpan.FromMinutes(1);

    private readonly StoreAddress _store = journal.Address;
    private readonly StoreReader _reader = new(journal.Address, connectionsMax: 1);
    private readonly string _starts = journal.Address.Table(RoomStarts.Name);
    private readonly string _events = journal.Address.Table(JournalSchema.Journal);

    /// <summary>Purges some rooms whose events the feed handlers have processed. Returns false if none was due.</summary>
    /// <exception cref="System.Data.Common.DbException">The database is unavailable.</exception>
    public async Task<bool> PassAsync(CancellationToken stop)
    {
        var select = $"""
            SELECT room, deleted_seq, deleted_at,
                coalesce((SELECT min(sequence_number) FROM {_events} WHERE persistence_id = room), 1)
            FROM {_starts}
            WHERE deleted_at > 0 AND deleted_at <= @due AND coalesce((
                SELECT {FeedCursorTable.HaveProcessed(_store)} FROM {_events}
                WHERE persistence_id = room AND sequence_number = deleted_seq), TRUE)
            ORDER BY deleted_at LIMIT {RoomsPerPass}
            """;
        var due = await _reader
            .ReadAsync(new(select, ("due", (time.GetUtcNow() - s_delay).ToUnixTimeMilliseconds())), row =>
                (row.GetString(0), row.GetInt64(1), row.GetInt64(2), row.GetInt64(3))
            )
            .ConfigureAwait(false);
        foreach (var (id, tombstone, at, first) in due)
        {
            for (var before = first + RowsPerCommit; before < tombstone; before += RowsPerCommit)
                await WriteAsync(Deletions, before).ConfigureAwait(false);
            await WriteAsync([.. Deletions, .. Ending], tombstone).ConfigureAwait(false);

            // A failover of the database may have lost the tombstone since it was read.
            Task WriteAsync(string[] statements, long before)
            {
                var isDeleted = $"EXISTS (SELECT 1 FROM {_starts} s WHERE s.room = @id AND s.deleted_at = @at)";
                var guarded = statements.Select(sql => new StoreStatement(
                    $"{sql} AND {isDeleted}",
                    ("id", id),
                    ("at", at),
                    ("before", before)
                ));
                return journal.WriteAsync(new StatementWork([.. guarded], stop) { ExpectedRows = RowsPerCommit });
            }
        }

        return due.Count > 0;
    }

    private string[] Deletions =>
        [
            $"DELETE FROM {_store.Table(FileTables.FilesName)} WHERE room = @id AND message > 0 AND message < @before",
            $"DELETE FROM {_store.Table(RoomSchema.StreamEnds)} WHERE room = @id AND ended < @before",
            $"DELETE FROM {_events} WHERE persistence_id = @id AND sequence_number < @before",
        ];

    private string[] Ending =>
        [
            $"DELETE FROM {_store.Table(FileTables.FilesName)} WHERE room = @id AND message = 0 AND at <= @at",
            $"UPDATE {_starts} SET deleted_at = 0 WHERE room = @id AND deleted_seq = @before",
        ];
}
