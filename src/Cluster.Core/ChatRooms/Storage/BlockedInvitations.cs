using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Finds the invitations that are hidden from a user because the user has blocked their sender. Thread-safe.
/// </summary>
/// <remarks>
/// The sender is read from the invitation's event. Once the retention has deleted that event, the sender is unknown.
/// The invitation then counts as blocked if any user whom the invitee has blocked is a member of the room, because such
/// a member could have sent the invitation or set the title that it shows.
/// </remarks>
internal sealed class BlockedInvitations
{
    /// <summary>
    /// A member's row may lack the sequence number of its invitation's event. For such a row,
    /// this many of the room's newest events are searched for the invitation.
    /// </summary>
    private const int SearchedMax = 5_000;

    private readonly StoreAddress _store;
    private readonly StoreReader _reader;
    private readonly string _invitationsSql;
    private readonly string _ifBlockingSql;
    private readonly string _blockedSql;

    public BlockedInvitations(StoreAddress store, StoreReader reader)
    {
        _store = store;
        _reader = reader;
        var members = store.Table(RoomSchema.Members);
        var journal = store.Table(JournalSchema.Journal);
        var blocks = store.Table(RoomSchema.Blocks);
        var namesUser = store.Sql.HasBytes("message", "field");
        _invitationsSql = $"""
            SELECT m.room, i.manifest, i.message, EXISTS (
                SELECT 1 FROM {blocks} b JOIN {members} o ON o.user_name = b.blocked
                WHERE b.user_name = @user AND o.room = m.room AND o.since > 0)
            FROM {members} m
            LEFT JOIN {journal} i ON i.persistence_id = m.room AND i.sequence_number = CASE
                WHEN m.read_to > 0 THEN m.read_to
                ELSE (
                    SELECT sequence_number FROM {journal}
                    WHERE persistence_id = m.room AND manifest <> '{RoomWire.Message}' AND {namesUser}
                        AND sequence_number > (
                            SELECT max(sequence_number) - {SearchedMax} FROM {journal} WHERE persistence_id = m.room)
                    ORDER BY sequence_number DESC LIMIT 1) END
            WHERE m.user_name = @user AND m.since = 0
            """;
        _ifBlockingSql = $"{_invitationsSql} AND EXISTS (SELECT 1 FROM {blocks} WHERE user_name = @user)";
        _blockedSql =
            $"SELECT blocked FROM {blocks} WHERE user_name = @user AND {store.Sql.Among("blocked", "senders")}";
    }

    /// <summary>
    /// Returns the persistence ids of the rooms to which a user has a blocked invitation. If <paramref name="room"/> is
    /// given, only that room is checked.
    /// </summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<string>> FindAsync(string user, string? room = null)
    {
        var invitations = await ReadAsync(_ifBlockingSql, user, room).ConfigureAwait(false);
        if (invitations.Count == 0)
            return [];

        var senders = _store.Sql.List(invitations.Select(invitation => invitation.Sender).OfType<string>().Distinct());
        var blocked = await _reader
            .ReadAsync(new StoreStatement(_blockedSql, ("user", user), ("senders", senders)), row => row.GetString(0))
            .ConfigureAwait(false);
        return
        [
            .. invitations
                .Where(invitation =>
                    invitation.Sender is null ? invitation.HasBlockedMember : blocked.Contains(invitation.Sender)
                )
                .Select(invitation => invitation.Id),
        ];
    }

    /// <summary>Returns the sender of a user's invitation to a room, if there is one and it is known.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<string>> SendersAsync(string user, string room) =>
        [
            .. (await ReadAsync(_invitationsSql, user, room).ConfigureAwait(false))
                .Select(one => one.Sender)
                .OfType<string>(),
        ];

    private Task<List<(string Id, string? Sender, bool HasBlockedMember)>> ReadAsync(
        string sql,
        string user,
        string? room
    )
    {
        // The length-prefixed name without a field tag, as it appears in any string field of a serialized event.
        var field = new StringValue { Value = user }.ToByteArray()[1..];
        return _reader.ReadAsync(
            new StoreStatement(
                room is null ? sql : $"{sql} AND m.room = @room",
                ("user", user),
                ("field", field),
                ("room", room is null ? "" : RoomJournal.IdOf(room))
            ),
            row => (row.GetString(0), SenderOf(row, user), row.GetBoolean(3))
        );
    }

    /// <summary>
    /// Returns the sender of the invitation in a row; null if the row has no event that invites the user.
    /// </summary>
    private static string? SenderOf(DbDataReader row, string user)
    {
        if (row.IsDBNull(1))
            return null;
        var roomEvent = EventRow.At(row, 1).Decode().Event;
        return roomEvent.Invites(user) ? roomEvent.User : null;
    }
}
