using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Files;
using ActorCluster.Persistence;
using ActorCluster.UserData;

namespace ActorCluster.History;

/// <summary>Writes one pass of a transfer. Use an instance once.</summary>
/// <remarks>
/// It copies rows, where an archive describes rooms. So sequence numbers, idempotency keys and the ids of files stay
/// the same, also in a room whose first events have expired.
/// </remarks>
internal sealed class TransferSender(
    HistorySite site,
    TenantRows tenant,
    TenantFeeds feeds,
    Stream target,
    CancellationToken cancel
)
{
    private const int EventsPerFrame = 500;
    private const int PositionsPerRead = 50_000;
    private const string EventColumns =
        "persistence_id, sequence_number, created, identifier, manifest, message, deleted";
    private const int RowsPerFrame = 10_000;

    private readonly HashSet<string> _rooms = new(StringComparer.Ordinal);
    private readonly HashSet<string> _guests = new(StringComparer.Ordinal);
    private long _events;
    private long _lostFiles;

    public static string Release { get; } = $"{typeof(TransferSender).Assembly.GetName().Version}";

    public async Task<TransferPass> SendAsync(TransferPass? after, bool isLast)
    {
        var lastErasure = await RequireNoErasureAsync(after?.LastErasure).ConfigureAwait(false);
        if (isLast)
            await feeds.WaitAsync(long.MaxValue, cancel).ConfigureAwait(false);
        var newest = await tenant.NumberAsync($"SELECT max(ordering) FROM {tenant.Journal}").ConfigureAwait(false);
        await JournalPositions.SettleAsync(tenant.Store, tenant.Reader, cancel).ConfigureAwait(false);
        await feeds.WaitAsync(newest, cancel).ConfigureAwait(false);

        // Only the last pass has events with pending notices. Before it, the copy's read positions become outdated.
        var start = after?.Position ?? 0;
        var missed = await NoticedUpToAsync(PendingNotices.Missed).ConfigureAwait(false);
        var unread = await NoticedUpToAsync(PendingNotices.Unread).ConfigureAwait(false);
        var (all, some) = (Math.Min(missed, unread), Math.Max(missed, unread));
        var position = isLast ? newest : all;
        var bots = await tenant.SharedBotsAsync().ConfigureAwait(false);
        await WriteAsync(new TransferFrame.Start(Release, tenant.Prefix, after is null, site.Retention, bots))
            .ConfigureAwait(false);
        foreach (var (table, column) in TenantRows.Tables)
            await SendTableAsync(table, column).ConfigureAwait(false);
        await SendGuestsAsync().ConfigureAwait(false);
        await SendHistoryAsync(start, all, PendingNotices.None).ConfigureAwait(false);
        if (isLast)
        {
            var slower = missed < unread ? PendingNotices.Missed : PendingNotices.Unread;
            await SendHistoryAsync(all, some, slower).ConfigureAwait(false);
            await SendHistoryAsync(some, newest, PendingNotices.Missed | PendingNotices.Unread).ConfigureAwait(false);
        }

        await SendGuestsAsync().ConfigureAwait(false); // Now also the authors who have left.
        foreach (var id in _rooms)
            await SendBeginningAsync(id, position).ConfigureAwait(false);
        await SendFilesAsync($"message = 0 AND {TenantRows.Owns("room")}").ConfigureAwait(false);
        await RequireNoErasureAsync(lastErasure).ConfigureAwait(false);
        await WriteAsync(new TransferFrame.End()).ConfigureAwait(false);
        await target.FlushAsync(cancel).ConfigureAwait(false);
        return new()
        {
            Events = _events,
            LostFiles = _lostFiles,
            IsComplete =
                isLast
                && await tenant
                    .NumberAsync(
                        $"""
                        SELECT min(ordering + 0) FROM {tenant.Journal}
                        WHERE ordering > {position} AND {TenantRows.Owns("persistence_id")}
                        """
                    )
                    .ConfigureAwait(false) == 0,
            Position = position,
            LastErasure = lastErasure,
        };

        async Task<long> NoticedUpToAsync(PendingNotices kind) =>
            Math.Max(start, Math.Min(newest, await feeds.NoticedUpToAsync(kind).ConfigureAwait(false)));
    }

    private static CopiedRow RowOf(DbDataReader row) =>
        new(
            row.GetString(0),
            row.GetInt64(1),
            row.GetInt64(2),
            (int)row.GetInt64(3),
            row.GetString(4),
            row.GetFieldValue<byte[]>(5),
            row.GetBoolean(6)
        );

    private Task WriteAsync(TransferFrame frame) => frame.WriteAsync(target, cancel);

    /// <summary>An erasure changes old rows without an event, so no later pass would bring that change.</summary>
    private async Task<long> RequireNoErasureAsync(long? expected)
    {
        var last = await tenant
            .NumberAsync(
                $"""
                SELECT CASE WHEN min(done) = 0 THEN -1 ELSE max(at) END
                FROM {tenant.Store.Table(ErasureTable.Requests)}
                """
            )
            .ConfigureAwait(false);
        return last >= 0 && last == (expected ?? last)
            ? last
            : throw new HistoryException(
                "A user is being erased, or was during the transfer. Begin it again afterwards."
            );
    }

    /// <summary>A frame has all rows of its keys, so that the copy never has half of a room's members.</summary>
    private Task<bool> SendTableAsync(string table, string column) =>
        tenant.Reader.RunAsync(
            tenant.Statement(
                $"""
                SELECT {column}, row_to_json(t)::text FROM {tenant.Store.Table(table)} t
                WHERE {TenantRows.Owns(column)} ORDER BY {column} COLLATE "C"
                """
            ),
            async reader =>
            {
                var (after, last) = ("", "");
                List<string> rows = [];
                while (await reader.ReadAsync(cancel).ConfigureAwait(false))
                {
                    if (rows.Count >= RowsPerFrame && reader.GetString(0) != last)
                    {
                        await WriteAsync(FrameUpTo(last)).ConfigureAwait(false);
                        (after, rows) = (last, []);
                    }

                    last = reader.GetString(0);
                    rows.Add(reader.GetString(1));
                }

                await WriteAsync(FrameUpTo(null)).ConfigureAwait(false);
                return true;

                TransferFrame.Rows FrameUpTo(string? key) => new(table, after, key, $"[{string.Join(',', rows)}]");
            }
        );

    private async Task SendGuestsAsync()
    {
        var select = $"""
            SELECT user_name, display_name FROM {tenant.Store.Table(RoomSchema.DisplayNames)}
            WHERE NOT {TenantRows.Owns("user_name")} AND (user_name = ANY(@authors) OR user_name IN (
                SELECT user_name FROM {tenant.Store.Table(RoomSchema.Members)} WHERE {TenantRows.Owns("room")}))
            """;
        var names = await tenant
            .Reader.ReadAsync(tenant.Statement(select, ("authors", _guests.ToArray())), row =>
                (row.GetString(0), row.GetString(1))
            )
            .ConfigureAwait(false);
        foreach (var some in names.Chunk(EventsPerFrame))
            await WriteAsync(new TransferFrame.Guests(some.ToDictionary())).ConfigureAwait(false);
    }

    /// <summary>Sends events, and between them the erasures of the tenant's users.</summary>
    private async Task SendHistoryAsync(long start, long end, PendingNotices pending)
    {
        var select = $"""
            SELECT user_name, at, position FROM {tenant.Store.Table(ErasureTable.Completions)}
            WHERE {TenantRows.Owns("user_name")} AND position > {start} AND position <= {end} ORDER BY position
            """;
        var erasures = await tenant
            .Reader.ReadAsync(tenant.Statement(select), row =>
                (new TransferFrame.Erased(row.GetString(0), row.GetInt64(1)), row.GetInt64(2))
            )
            .ConfigureAwait(false);
        var reached = start;
        foreach (var (erased, position) in erasures)
        {
            await SendEventsAsync(reached, position, start, pending).ConfigureAwait(false);
            await WriteAsync(erased).ConfigureAwait(false);
            reached = position;
        }

        await SendEventsAsync(reached, end, start, pending).ConfigureAwait(false);
    }

    /// <summary>It keeps the order among rooms, by which searches and mentions are listed.</summary>
    /// <param name="start">The position after which it begins.</param>
    /// <param name="end">The last position.</param>
    /// <param name="sentBefore">The position up to which the copy may have outdated messages.</param>
    /// <param name="pending">The notices of theirs that the other cluster must send.</param>
    private async Task SendEventsAsync(long start, long end, long sentBefore, PendingNotices pending)
    {
        // What precedes a tombstone is due to be purged.
        var isWanted = $"""
            ordering > @after AND ordering <= @last AND {TenantRows.Owns("persistence_id")}
            AND sequence_number >= coalesce(({TombstoneOf("persistence_id")}), 0)
            """;
        var select = $"""
            SELECT {EventColumns}, ordering FROM {tenant.Journal}
            WHERE {isWanted} ORDER BY ordering LIMIT {EventsPerFrame}
            """;
        for (var after = start; after < end; )
        {
            cancel.ThrowIfCancellationRequested();
            var last = Math.Min(end, after + PositionsPerRead);
            var page = await tenant
                .Reader.ReadAsync(tenant.Statement(select, ("after", after), ("last", last)), row =>
                    (Row: RowOf(row), Position: row.GetInt64(7))
                )
                .ConfigureAwait(false);
            last = page.Count == EventsPerFrame ? page[^1].Position : last;
            if (page.ConvertAll(read => read.Row) is [_, ..] added)
            {
                var changed = sentBefore == 0 ? [] : await ReadChangedAsync(added, sentBefore).ConfigureAwait(false);
                await WriteAsync(new TransferFrame.Events(added, changed, pending)).ConfigureAwait(false);
                await SendFilesAsync(
                        $"""
                        (room, message) IN (
                            SELECT persistence_id, sequence_number FROM {tenant.Journal} WHERE {isWanted})
                        """,
                        ("after", after),
                        ("last", last)
                    )
                    .ConfigureAwait(false);
                _rooms.UnionWith(added.Select(row => row.Id));
                _guests.UnionWith(
                    added
                        .Select(row => row.Decode().Event.User)
                        .Where(user => !user.StartsWith(tenant.Prefix, StringComparison.Ordinal))
                );
                _events += added.Count;
            }

            after = last;
        }
    }

    /// <summary>Reads the messages up to a position that some events have changed.</summary>
    private async Task<List<CopiedRow>> ReadChangedAsync(List<CopiedRow> events, long position)
    {
        List<CopiedRow> messages = [];
        foreach (var room in events.GroupBy(row => row.Id, row => row.Decode().Event))
        {
            if (
                string.Join(',', room.OfType<ChangedEvent>().Select(change => change.MessageSeq))
                is not { Length: > 0 } seqs
            )
                continue;
            var select = $"""
                SELECT {EventColumns} FROM {tenant.Journal}
                WHERE persistence_id = @id AND sequence_number IN ({seqs}) AND ordering + 0 <= {position}
                """;
            messages.AddRange(
                await tenant.Reader.ReadAsync(new(select, ("id", room.Key)), RowOf).ConfigureAwait(false)
            );
        }

        return messages;
    }

    /// <summary>
    /// The retention may have deleted events during the pass. The copy then has a gap until this frame.
    /// </summary>
    private async Task SendBeginningAsync(string id, long position)
    {
        var first = await tenant
            .NumberAsync(
                $"""
                SELECT greatest(min(sequence_number), ({TombstoneOf("@id")}))
                FROM {tenant.Journal} WHERE persistence_id = @id
                """,
                ("id", id)
            )
            .ConfigureAwait(false);
        var newest = $"""
            SELECT persistence_id, sequence_number, created, serializer_id, manifest, snapshot, FALSE
            FROM {tenant.Store.Table(JournalSchema.Snapshots)} s
            WHERE persistence_id = @id AND NOT EXISTS (
                SELECT 1 FROM {tenant.Journal} j
                WHERE j.persistence_id = @id AND j.sequence_number = s.sequence_number AND ordering + 0 > {position})
            ORDER BY sequence_number DESC LIMIT 1
            """;
        var snapshots = await tenant.Reader.ReadAsync(new(newest, ("id", id)), RowOf).ConfigureAwait(false);
        await WriteAsync(new TransferFrame.Beginning(id, first, snapshots.FirstOrDefault())).ConfigureAwait(false);
    }

    private string TombstoneOf(string id) =>
        $"SELECT deleted_seq FROM {tenant.Store.Table(RoomStarts.Name)} WHERE room = {id}";

    private async Task SendFilesAsync(string condition, params (string, object)[] values)
    {
        var select = $"""
            SELECT room, user_name, message, id, name, type, bytes FROM {tenant.Store.Table(FileTables.FilesName)}
            WHERE {condition}
            """;
        var uploads = await tenant
            .Reader.ReadAsync(tenant.Statement(select, values), row => new TransferFrame.Upload(
                row.GetString(0),
                row.GetString(1),
                row.GetInt64(2),
                new(row.GetString(3), row.GetString(4), row.GetString(5), row.GetInt64(6))
            ))
            .ConfigureAwait(false);
        var files = site.Journal.Files;
        foreach (var upload in uploads)
        {
            await using var content = await files
                .OpenAsync(upload.File.Id, 0, upload.File.Bytes, cancel)
                .ConfigureAwait(false);
            if (content is null)
            {
                // Otherwise its message has just been deleted.
                _lostFiles += await files.Contents.ExistsAsync(upload.File.Id).ConfigureAwait(false) ? 1 : 0;
                continue;
            }

            await WriteAsync(upload).ConfigureAwait(false);
            await content.CopyToAsync(target, cancel).ConfigureAwait(false);
        }
    }
}
