using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>What a stream needs to resume, as of one commit.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="Status">The user's membership. It lacks the number of members and the room's state.</param>
/// <param name="Cursor">The last sequence number that the client has seen.</param>
/// <param name="CursorAt">The time of that event; 0 if there is none, or if it is the newest.</param>
internal sealed record StoredMembership(string Room, MembershipStatus Status, long Cursor, long CursorAt);

/// <summary>
/// Reads a user's memberships in many chat rooms by one query, without calling the rooms. Thread-safe.
/// </summary>
/// <remarks>
/// A membership's row is committed with its event. So the event that ends it comes after the head that is read here,
/// and the stream stops there. The room itself is still asked about a conference, a conversation after an erasure, and
/// a missing membership.
/// </remarks>
internal sealed class StoredMemberships
{
    private readonly StoreAddress _store;
    private readonly StoreReader _reader;
    private readonly string _sql;

    public StoredMemberships(StoreAddress store)
    {
        _store = store;
        _reader = new StoreReader(store, OwnRooms.ConnectionsMax);
        var journal = store.Table(JournalSchema.Journal);
        _sql = $"""
            SELECT k.slot, m.since, h.sequence_number, h.message,
                CASE WHEN k.number1 < h.sequence_number THEN (
                    SELECT message FROM {journal} WHERE persistence_id = k.id AND sequence_number = k.number1) END,
                {RoomStarts.ReadsFromOfMember(store)}
            FROM {store.Sql.KeyRows} k
            {store.Sql.LookUp(store.Table(RoomSchema.Members), "m", "m.user_name = @user AND m.room = k.id")}
            {store.Sql.LeftJoinFirst(journal, "h", "persistence_id = k.id", "sequence_number DESC")}
            """;
    }

    /// <summary>Returns the memberships that the database can vouch for. For the others, ask the room.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<StoredMembership>> ReadAsync(string user, IReadOnlyList<(string Room, long After)> cursors)
    {
        List<QueryKey> keys = [.. cursors.Select(cursor => new QueryKey(RoomJournal.IdOf(cursor.Room), cursor.After))];
        var statement = new StoreStatement(_sql, [.. _store.Sql.Keys(keys), ("user", user)]) { IsLookup = true };
        var rows = await _reader
            .ReadAsync(statement, row => MembershipOf(cursors[(int)row.GetInt64(0)], row))
            .ConfigureAwait(false);
        return [.. rows.OfType<StoredMembership>()];
    }

    private static StoredMembership? MembershipOf((string Room, long After) cursor, DbDataReader row)
    {
        var room = cursor.Room;
        var access = RoomAccess.Of(new OwnRoom(room, row.GetInt64(1), RoomRole.Member) { ReadsFrom = row.GetInt64(5) });
        // A later membership of a conversation follows an erasure. Only the room knows exactly where reading begins.
        if (!access.IsMember || row.IsDBNull(2) || (RoomKey.KindOf(room) == RoomKind.Direct && access.Since > 1))
            return null;
        var status = new MembershipStatus(access.Since, row.GetInt64(2), Members: 0)
        {
            ReadsFrom = access.From,
            HeadAt = EventRow.SummaryAt(row, 3)?.AtUnixMs ?? 0,
        };
        return new StoredMembership(room, status, cursor.After, EventRow.SummaryAt(row, 4)?.AtUnixMs ?? 0);
    }
}
