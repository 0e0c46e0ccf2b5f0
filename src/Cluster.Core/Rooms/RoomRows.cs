using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Statements for the rows that change with a room's events.</summary>
internal sealed class RoomRows
{
    private readonly string _set;
    private readonly string _remove;
    private readonly string _removeAll;
    private readonly string _title;
    private readonly string _topic;
    private readonly string _data;
    private readonly string _rewrite;
    private readonly string _read;
    private readonly string _block;
    private readonly string _unblock;
    private readonly string _unhide;

    public RoomRows(StoreAddress store)
    {
        var (members, titles) = (store.Table(RoomSchema.Members), store.Table(RoomSchema.Titles));
        // Who was invited begins to read at his join; who gets another role goes on where he was.
        _set = $"""
            INSERT INTO {members}(user_name, room, since, role, read_to) VALUES(@user, @room, @since, @role, @read)
            ON CONFLICT (user_name, room) DO UPDATE SET since = excluded.since, role = excluded.role, read_to = CASE WHEN {RoomSchema.Members}.since = 0 THEN excluded.read_to ELSE {RoomSchema.Members}.read_to END
            """;
        _remove = $"DELETE FROM {members} WHERE user_name = @user AND room = @room";
        _removeAll = $"DELETE FROM {members} WHERE room = @room";
        _title =
            $"INSERT INTO {titles}(room, title, topic) VALUES(@room, @text, '') ON CONFLICT (room) DO UPDATE SET title = excluded.title";
        _topic =
            $"INSERT INTO {titles}(room, title, topic) VALUES(@room, '', @text) ON CONFLICT (room) DO UPDATE SET topic = excluded.topic";
        _data = $"""
            INSERT INTO {store.Table(RoomSchema.Data)}(room, type, data) VALUES(@room, @type, @data)
            ON CONFLICT (room) DO UPDATE SET type = excluded.type, data = excluded.data
            """;
        _block = $"INSERT INTO {store.Table(RoomSchema.Blocks)} VALUES(@user, @other) ON CONFLICT DO NOTHING";
        _unblock = $"DELETE FROM {store.Table(RoomSchema.Blocks)} WHERE user_name = @user AND blocked = @other";
        _unhide = $"DELETE FROM {store.Table(RoomSchema.Hidden)} WHERE user_name = @user AND room = @room";
        _rewrite =
            $"UPDATE {store.Table(JournalSchema.Journal)} SET message = @message WHERE persistence_id = @room AND sequence_number = @seq";
        _read = $"""
            UPDATE {members} SET read_to = CASE WHEN mark.seq < mark.head THEN mark.seq ELSE mark.head END
            FROM (
                SELECT value->>0 AS reader, value->>1 AS id, CAST(value->>2 AS BIGINT) AS seq,
                    (SELECT max(sequence_number) FROM {store.Table(
                JournalSchema.Journal
            )} WHERE persistence_id = value->>1) AS head
                FROM {store.Sql.JsonElements("marks")} LIMIT @count) mark
            WHERE user_name = mark.reader AND room = mark.id AND read_to < mark.seq AND read_to < mark.head AND since > 0
            """;
    }

    /// <summary>For an event that is about to be written; most need none.</summary>
    public IReadOnlyList<StoreStatement> With(string room, StoredEvent stored, long seq)
    {
        if (stored is { Changes.Count: 0, Event: not (CreatedEvent or ManagedEvent or DataSetEvent or BlockedEvent) })
            return [];
        var id = RoomJournal.IdOf(room);
        var statements = stored.Changes.Select(change => Member(id, change, seq)).ToList();
        switch (stored.Event)
        {
            case CreatedEvent created:
                if (created.Title.Length > 0)
                    statements.Add(new StoreStatement(_title, ("room", id), ("text", created.Title)));
                if (created.Topic.Length > 0)
                    statements.Add(new StoreStatement(_topic, ("room", id), ("text", created.Topic)));
                if (created.Type.Length + created.Data.Length > 0)
                    statements.Add(Data(id, created.Type, created.Data));
                break;
            case BlockedEvent(var user, var isOff):
                statements.Add(
                    new StoreStatement(
                        isOff ? _unblock : _block,
                        ("user", user),
                        ("other", RoomKey.OtherOf(room, user))
                    )
                );
                break;
            case ErasedEvent { UpTo: > 0 } erased:
                statements.Add(Read([new ReadMark(erased.User, room, erased.UpTo)]));
                break;
            case ErasedEvent erased:
                statements.Add(new StoreStatement(_unhide, ("user", erased.User), ("room", id)));
                break;
            case DataSetEvent set:
                statements.Add(Data(id, set.Type, set.Data));
                break;
            case ManagedEvent { Act: RoomAct.Title or RoomAct.Topic } managed:
                statements.Add(
                    new StoreStatement(
                        managed.Act == RoomAct.Title ? _title : _topic,
                        ("room", id),
                        ("text", managed.Text)
                    )
                );
                break;
        }
        return statements;
    }

    /// <summary>How somebody stands to a room.</summary>
    /// <param name="id">Of the room's journal.</param>
    /// <param name="change">What is to be noted.</param>
    /// <param name="seq">The event that causes it. It is kept for an invitation, to find its sender.</param>
    public StoreStatement Member(string id, MemberChange change, long seq = 0) =>
        change is { User: "" } ? new StoreStatement(_removeAll, ("room", id))
        : change.IsGone ? new StoreStatement(_remove, ("user", change.User), ("room", id))
        : new StoreStatement(
            _set,
            ("user", change.User),
            ("room", id),
            ("since", change.Since),
            ("role", (int)change.Role),
            ("read", change.Since > 0 ? change.Since : seq)
        );

    /// <summary>A message reads otherwise from now on, in old pages too.</summary>
    public StoreStatement Rewrite(string room, long seq, StoredEvent message) =>
        new(_rewrite, ("message", RoomWire.Stored(message).Bytes), ("room", RoomJournal.IdOf(room)), ("seq", seq));

    /// <summary>Advances read positions. No two marks may have the same user and room.</summary>
    /// <remarks>The order keeps two nodes from deadlocking, and the count tells PostgreSQL's planner how few rows there are.</remarks>
    public StoreStatement Read(IReadOnlyCollection<ReadMark> marks)
    {
        var rows = marks
            .OrderBy(mark => mark.User, StringComparer.Ordinal)
            .ThenBy(mark => mark.Room, StringComparer.Ordinal)
            .Select(mark => new JsonArray(mark.User, RoomJournal.IdOf(mark.Room), mark.Seq));
        return new(_read, ("marks", new JsonArray([.. rows]).ToJsonString()), ("count", marks.Count));
    }

    private StoreStatement Data(string id, string type, string data) =>
        new(_data, ("room", id), ("type", type), ("data", data));
}
