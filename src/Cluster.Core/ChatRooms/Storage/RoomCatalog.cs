using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Describes and lists chat rooms from the database, without loading their actors. Thread-safe.</summary>
internal sealed class RoomCatalog(StoreAddress store, StoreReader reader)
{
    private const string PublicPrefix = "room/";
    private const int NotRecorded = -1;

    /// <summary>
    /// The number of persistence ids in one query grows up to this limit while too few of them are rooms.
    /// </summary>
    private const int StepMax = 10_000;

    /// <summary>
    /// An SQL expression for a text that sorts after the persistence ids of all rooms, of which the public ones
    /// (<c>room/…</c>) sort last. Stopping there skips the application's own actors beyond it, of which there may be
    /// millions. The bound depends on the collation. It is normally <c>room0</c>, because '0' follows '/'. A collation
    /// that ignores punctuation sorts <c>room/z</c> after <c>room0</c>, and needs <c>roon</c>.
    /// </summary>
    private const string IdUpperBound = "CASE WHEN 'room/z' < 'room0' THEN 'room0' ELSE 'roon' END";

    private static readonly string[] s_prefixes = [PublicPrefix, "private/", "direct/"];

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>Returns a room's description; an empty list if the room does not exist.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<RoomInfo>> FindAsync(string room) =>
        await DescribeAsync([RoomJournal.IdOf(room)]).ConfigureAwait(false);

    /// <summary>Returns the rooms after a key, in the database's sort order.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<RoomInfo>> ListAsync(string after, int limit) =>
        ListAsync(after.Length == 0 ? "" : RoomJournal.IdOf(after), limit, s_prefixes, DescribeAsync);

    /// <inheritdoc cref="IRoomStore.ListPublicAsync" />
    /// <exception cref="DbException">The database is unavailable.</exception>
    public Task<List<RoomInfo>> ListPublicAsync(string after, int limit, Func<RoomInfo, bool>? isWanted = null) =>
        ListAsync(PublicPrefix + after, limit, [PublicPrefix], ids =>
            isWanted is null ? DescribeAsync(ids) : DescribeWantedAsync(ids, isWanted)
        );

    private static bool HasPrefix(string id, string prefix) => id.StartsWith(prefix, StringComparison.Ordinal);

    private async Task<List<RoomInfo>> ListAsync(
        string last,
        int limit,
        string[] prefixes,
        Func<List<string>, Task<List<RoomInfo>>> describe
    )
    {
        var rooms = new List<RoomInfo>();
        for (var step = limit; rooms.Count < limit; step = Math.Max(step, Math.Min(4 * step, StepMax)))
        {
            var ids = await IdsAsync(last, step).ConfigureAwait(false);
            var ofRooms = ids.Where(id =>
                prefixes.Any(prefix => HasPrefix(id, prefix)) && !HasPrefix(id, RoomJournal.ProbePrefix)
            );
            // A deleted room has an id, but no description.
            foreach (var some in ofRooms.Chunk(limit).TakeWhile(_ => rooms.Count < limit))
                rooms.AddRange(await describe([.. some]).ConfigureAwait(false));
            if (ids.Count < step)
                break;
            last = ids[^1];
        }
        return [.. rooms.Take(limit)];
    }

    /// <summary>
    /// Returns the next persistence ids, including those of the application's own actors. The query skips through the
    /// index, so long histories cost nothing extra.
    /// </summary>
    private Task<List<string>> IdsAsync(string after, int limit) =>
        reader.ReadAsync(
            new StoreStatement(
                $"""
                WITH RECURSIVE ids(id, number) AS (
                    SELECT (SELECT min(persistence_id) FROM {_journal} WHERE persistence_id > @after), 1
                    UNION ALL
                    SELECT (SELECT min(persistence_id) FROM {_journal} WHERE persistence_id > id), number + 1
                    FROM ids WHERE id < {IdUpperBound} AND number < @limit)
                SELECT id FROM ids WHERE id < {IdUpperBound} ORDER BY number
                """,
                ("after", after),
                ("limit", limit)
            ),
            row => row.GetString(0)
        );

    private async Task<List<RoomInfo>> DescribeWantedAsync(List<string> ids, Func<RoomInfo, bool> isWanted)
    {
        var statement = new StoreStatement(
            $"""
            SELECT r.id, coalesce(t.title, ''), coalesce(t.topic, '') FROM {store.Sql.Rows("ids", "id")} r
            LEFT JOIN {store.Table(RoomSchema.Titles)} t ON t.room = r.id ORDER BY r.id
            """,
            ("ids", store.Sql.List(ids))
        )
        {
            IsLookup = true,
        };
        var titled = await reader
            .ReadAsync(statement, row => new RoomInfo(RoomJournal.RoomOf(row.GetString(0)))
            {
                Title = row.GetString(1),
                Topic = row.GetString(2),
            })
            .ConfigureAwait(false);
        List<string> wanted = [.. titled.Where(isWanted).Select(room => RoomJournal.IdOf(room.Room))];
        var described = wanted.Count == 0 ? [] : await DescribeAsync(wanted).ConfigureAwait(false);
        return titled.ConvertAll(room => described.Find(found => found.Room == room.Room) ?? room);
    }

    private async Task<List<RoomInfo>> DescribeAsync(List<string> ids)
    {
        var statement = new StoreStatement(
            $"""
            SELECT r.id, coalesce(t.title, ''), coalesce(t.topic, ''), coalesce(d.type, ''), coalesce(d.data, ''),
                h.sequence_number, h.message
            FROM {store.Sql.Rows("ids", "id")} r
            LEFT JOIN {store.Table(RoomSchema.Titles)} t ON t.room = r.id
            LEFT JOIN {store.Table(RoomSchema.Data)} d ON d.room = r.id
            LEFT JOIN {store.Table(RoomStarts.Name)} s ON s.room = r.id
            {store.Sql.LeftJoinFirst(_journal, "h", "persistence_id = r.id", "sequence_number DESC")}
            WHERE h.sequence_number > coalesce(s.deleted_seq, 0)
            ORDER BY r.id
            """,
            ("ids", store.Sql.List(ids))
        )
        {
            IsLookup = true,
        };
        var rooms = await reader
            .ReadAsync(statement, row => new RoomInfo(RoomJournal.RoomOf(row.GetString(0)))
            {
                Title = row.GetString(1),
                Topic = row.GetString(2),
                Type = row.GetString(3),
                DataText = row.GetString(4),
                Head = row.GetInt64(5),
                Members = EventRow.SummaryAt(row, 6) is { HasMembers: true } newest ? newest.Members : NotRecorded,
            })
            .ConfigureAwait(false);
        return rooms.Exists(room => room.Members == NotRecorded)
            ? await CountMembersAsync(rooms).ConfigureAwait(false)
            : rooms;
    }

    /// <summary>Counts the members of rooms whose newest event lacks their number, or is damaged.</summary>
    private async Task<List<RoomInfo>> CountMembersAsync(List<RoomInfo> rooms)
    {
        var ids = rooms.Where(room => room.Members == NotRecorded).Select(room => RoomJournal.IdOf(room.Room));
        var statement = new StoreStatement(
            $"""
            SELECT r.id, (SELECT count(*) FROM {store.Table(RoomSchema.Members)} WHERE room = r.id AND since > 0)
            FROM {store.Sql.Rows("ids", "id")} r
            """,
            ("ids", store.Sql.List(ids))
        );
        var counts = (
            await reader
                .ReadAsync(statement, row => (RoomJournal.RoomOf(row.GetString(0)), (int)row.GetInt64(1)))
                .ConfigureAwait(false)
        ).ToDictionary();
        return rooms.ConvertAll(room => room with { Members = counts.GetValueOrDefault(room.Room, room.Members) });
    }
}
