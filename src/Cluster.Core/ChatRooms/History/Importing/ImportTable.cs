using ActorCluster.ChatRooms;
using ActorCluster.Storage;

namespace ActorCluster.History;

/// <summary>The table that has a row for each room and each source that was imported into it.</summary>
/// <remarks>
/// <c>last_id</c> is the id of the source's last imported entry. <c>deleted_seq</c> is the room's tombstone at that
/// time, so that the row does not apply to a later room of the same name. <c>head</c> is the last imported event, and
/// <c>announced</c> the last of which the nodes were told.
/// </remarks>
internal sealed class ImportTable(StoreAddress store, StoreReader reader)
{
    public const string Name = "ac_import";

    private readonly string _table = store.Table(Name);

    /// <summary>Set for a dry run on a database that no node of this release has used.</summary>
    public bool IsMissing { get; init; }

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Name)}(
                    source TEXT NOT NULL, room TEXT NOT NULL, deleted_seq BIGINT NOT NULL, last_id BIGINT NOT NULL,
                    head BIGINT NOT NULL, announced BIGINT NOT NULL, PRIMARY KEY(source, room))
                """,
            $"CREATE INDEX IF NOT EXISTS {Name}_due ON {store.Table(Name)}(room) WHERE announced < head",
        ];

    public static IReadOnlyList<string> ByRoom(StoreAddress store) =>
        [$"CREATE INDEX IF NOT EXISTS {Name}_room ON {store.Table(Name)}(room)"];

    /// <summary>Returns the keys of the existing rooms into which a source was imported.</summary>
    public async Task<List<string>> RoomsOfAsync(string source)
    {
        var select = $"""
            SELECT room FROM {_table} i
            WHERE source = @source
                AND deleted_seq = coalesce((SELECT deleted_seq FROM {store.Table(
                RoomStarts.Name
            )} WHERE room = i.room), 0)
            """;
        return IsMissing
            ? []
            : await reader
                .ReadAsync(new(select, ("source", source)), row => RoomJournal.RoomOf(row.GetString(0)))
                .ConfigureAwait(false);
    }

    /// <summary>Returns null if the source was not imported into the room.</summary>
    public async Task<long?> LastIdAsync(string id, string source, long deletedSeq)
    {
        var select = new StoreStatement(
            $"SELECT last_id FROM {_table} WHERE source = @source AND room = @room AND deleted_seq = @deleted",
            ("source", source),
            ("room", id),
            ("deleted", deletedSeq)
        );
        return !IsMissing && await reader.ReadAsync(select, row => row.GetInt64(0)).ConfigureAwait(false) is [var last]
            ? last
            : null;
    }

    public StoreStatement Record(TargetRoom room, long lastId) =>
        new(
            $"""
            INSERT INTO {_table}(source, room, deleted_seq, last_id, head, announced)
            VALUES(@source, @room, @deleted, @last, @head, 0)
            ON CONFLICT (source, room) DO UPDATE
                SET deleted_seq = @deleted, last_id = @last, head = @head, announced = 0
            """,
            ("source", room.Wanted.Source!),
            ("room", room.Id),
            ("deleted", room.Rules.DeletedSeq),
            ("last", lastId),
            ("head", room.Memory.Head)
        );

    public StoreStatement Reannounce(TargetRoom room) => SetAnnounced(room.Wanted.Source!, room.Id, 0);

    public Task<List<(string Source, string Id, long Head)>> UnannouncedAsync(int limit) =>
        reader.ReadAsync(new($"SELECT source, room, head FROM {_table} WHERE announced < head LIMIT {limit}"), row =>
            (row.GetString(0), row.GetString(1), row.GetInt64(2))
        );

    public StoreStatement SetAnnounced(string source, string id, long head) =>
        new(
            $"UPDATE {_table} SET announced = @head WHERE source = @source AND room = @room",
            ("source", source),
            ("room", id),
            ("head", head)
        );
}
