using System.Text.Json.Nodes;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>Builds the statements for the rows that change together with a room's events.</summary>
internal sealed class RoomRows
{
    /// <summary>How many events after a read position are searched for the ends of streamed messages.</summary>
    private const int EndsWithin = 1_000;

    private readonly string _setMember;
    private readonly string _removeMember;
    private readonly string _removeAllMembers;
    private readonly string _setTitle;
    private readonly string _setTopic;
    private readonly string _setData;
    private readonly string _rewrite;
    private readonly string _advanceReadPositions;
    private readonly string _block;
    private readonly string _unblock;
    private readonly string _unhide;

    public RoomRows(StoreAddress store)
    {
        var members = store.Table(RoomSchema.Members);
        var titles = store.Table(RoomSchema.Titles);
        var journal = store.Table(JournalSchema.Journal);
        // An invited user's read position starts at their join. A member whose role changes keeps their position.
        _setMember = $"""
            INSERT INTO {members}(user_name, room, since, role, read_to) VALUES(@user, @room, @since, @role, @read)
            ON CONFLICT (user_name, room) DO UPDATE SET since = excluded.since, role = excluded.role,
                read_to = CASE WHEN {RoomSchema.Members}.since = 0 THEN excluded.read_to
                    ELSE {RoomSchema.Members}.read_to END
            """;
        _removeMember = $"DELETE FROM {members} WHERE user_name = @user AND room = @room";
        _removeAllMembers = $"DELETE FROM {members} WHERE room = @room";
        _setTitle = $"""
            INSERT INTO {titles}(room, title, topic) VALUES(@room, @text, '')
            ON CONFLICT (room) DO UPDATE SET title = excluded.title
            """;
        _setTopic = $"""
            INSERT INTO {titles}(room, title, topic) VALUES(@room, '', @text)
            ON CONFLICT (room) DO UPDATE SET topic = excluded.topic
            """;
        _setData = $"""
            INSERT INTO {store.Table(RoomSchema.Data)}(room, type, data) VALUES(@room, @type, @data)
            ON CONFLICT (room) DO UPDATE SET type = excluded.type, data = excluded.data
            """;
        _block = $"""
            INSERT INTO {store.Table(RoomSchema.Blocks)}(user_name, blocked)
            VALUES(@user, @other)
            ON CONFLICT DO NOTHING
            """;
        _unblock = $"DELETE FROM {store.Table(RoomSchema.Blocks)} WHERE user_name = @user AND blocked = @other";
        _unhide = $"DELETE FROM {store.Table(RoomSchema.Hidden)} WHERE user_name = @user AND room = @room";
        _rewrite = $"UPDATE {journal} SET message = @message WHERE persistence_id = @room AND sequence_number = @seq";
        // A position also covers the ends of streamed messages that have followed it, as far as the next message.
        _advanceReadPositions = $"""
            UPDATE {members} SET read_to = mark.seq
            FROM (
                SELECT reader, id, CASE WHEN seq >= head THEN head WHEN head IS NOT NULL THEN coalesce(
                    (SELECT max(ended) FROM {store.Table(RoomSchema.StreamEnds)}
                     WHERE room = id AND ended > given.seq AND ended <= coalesce(
                        (SELECT min(sequence_number) FROM {journal}
                         WHERE persistence_id = id AND sequence_number > given.seq
                            AND sequence_number <= given.seq + {EndsWithin} AND manifest = '{RoomWire.Message}'),
                        given.seq + {EndsWithin})),
                    seq) END AS seq
                FROM (
                    SELECT value->>0 AS reader, value->>1 AS id, CAST(value->>2 AS BIGINT) AS seq,
                        (SELECT max(sequence_number) FROM {journal} WHERE persistence_id = value->>1) AS head
                    FROM {store.Sql.JsonElements("marks")} LIMIT @count) given
                LIMIT @count) mark
            WHERE user_name = mark.reader AND room = mark.id AND read_to < mark.seq AND since > 0
            """;
    }

    /// <summary>Returns the statements to commit with an event. Most events need none.</summary>
    public IReadOnlyList<StoreStatement> StatementsFor(string room, StoredEvent stored, long seq)
    {
        if (stored is { Changes.Count: 0, Event: not (CreatedEvent or ManagedEvent or DataSetEvent or BlockedEvent) })
            return [];
        var id = RoomJournal.IdOf(room);
        var statements = stored.Changes.Select(change => SetMember(id, change, seq)).ToList();
        switch (stored.Event)
        {
            case CreatedEvent created:
                if (created.Title.Length > 0)
                    statements.Add(new StoreStatement(_setTitle, ("room", id), ("text", created.Title)));
                if (created.Topic.Length > 0)
                    statements.Add(new StoreStatement(_setTopic, ("room", id), ("text", created.Topic)));
                if (created.Type.Length + created.Data.Length > 0)
                    statements.Add(SetData(id, created.Type, created.Data));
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
                statements.Add(AdvanceReadPositions([new ReadPositionUpdate(erased.User, room, erased.UpTo)]));
                break;
            case ErasedEvent erased:
                statements.Add(new StoreStatement(_unhide, ("user", erased.User), ("room", id)));
                break;
            case DataSetEvent set:
                statements.Add(SetData(id, set.Type, set.Data));
                break;
            case ManagedEvent { Act: RoomAct.Title or RoomAct.Topic } managed:
                statements.Add(
                    new StoreStatement(
                        managed.Act == RoomAct.Title ? _setTitle : _setTopic,
                        ("room", id),
                        ("text", managed.Text)
                    )
                );
                break;
        }
        return statements;
    }

    /// <summary>Returns the statement that stores a change of a membership or an invitation.</summary>
    /// <param name="id">The room's persistence id.</param>
    /// <param name="change">The change.</param>
    /// <param name="seq">The event that causes the change. It is stored with an invitation, to find its sender.</param>
    public StoreStatement SetMember(string id, MemberChange change, long seq = 0)
    {
        if (change is { User: "" })
            return new StoreStatement(_removeAllMembers, ("room", id));
        if (change.IsGone)
            return new StoreStatement(_removeMember, ("user", change.User), ("room", id));
        return new StoreStatement(
            _setMember,
            ("user", change.User),
            ("room", id),
            ("since", change.Since),
            ("role", (int)change.Role),
            ("read", change.Since > 0 ? change.Since : seq)
        );
    }

    /// <summary>
    /// Returns the statement that overwrites a message's row in the journal, so that history pages show its new state
    /// too.
    /// </summary>
    public StoreStatement Rewrite(string room, long seq, StoredEvent message) =>
        new(_rewrite, ("message", RoomWire.Serialize(message).Bytes), ("room", RoomJournal.IdOf(room)), ("seq", seq));

    /// <summary>
    /// Returns the statement that advances read positions. No two of them may have the same user and room.
    /// </summary>
    /// <remarks>
    /// The positions are sorted, so that two nodes lock their rows in the same order and do not deadlock. The
    /// <c>LIMIT</c> removes no row; it only tells PostgreSQL's planner how few rows there are.
    /// </remarks>
    public StoreStatement AdvanceReadPositions(IReadOnlyCollection<ReadPositionUpdate> positions)
    {
        var rows = positions
            .OrderBy(position => position.User, StringComparer.Ordinal)
            .ThenBy(position => position.Room, StringComparer.Ordinal)
            .Select(position => new JsonArray(position.User, RoomJournal.IdOf(position.Room), position.Seq));
        return new(
            _advanceReadPositions,
            ("marks", new JsonArray([.. rows]).ToJsonString()),
            ("count", positions.Count)
        );
    }

    private StoreStatement SetData(string id, string type, string data) =>
        new(_setData, ("room", id), ("type", type), ("data", data));
}
