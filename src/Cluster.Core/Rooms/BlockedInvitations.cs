using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;
using Google.Protobuf.WellKnownTypes;

namespace ActorCluster.Rooms;

/// <summary>Finds the invitations that a user is not shown, because the user has blocked their sender. Thread-safe.</summary>
/// <remarks>
/// The sender is read from the invitation's event. Once that has expired, the invitation counts as blocked if a blocked user is a member of
/// the room, since only members invite and set titles.
/// </remarks>
internal sealed class BlockedInvitations
{
    /// <summary>Rows that 0.2.1 wrote do not name the invitation's event, so it is looked for among so many of the room's newest.</summary>
    private const int SearchedMax = 5_000;

    private readonly StoreAddress _store;
    private readonly StoreReader _reader;
    private readonly string _invitations;
    private readonly string _blocked;

    public BlockedInvitations(StoreAddress store, StoreReader reader)
    {
        _store = store;
        _reader = reader;
        var members = store.Table(RoomSchema.Members);
        var journal = store.Table(JournalSchema.Journal);
        var blocks = store.Table(RoomSchema.Blocks);
        _invitations = $"""
            SELECT m.room, i.manifest, i.message, EXISTS (
                SELECT 1 FROM {blocks} b JOIN {members} o ON o.user_name = b.blocked
                WHERE b.user_name = @user AND o.room = m.room AND o.since > 0)
            FROM {members} m
            LEFT JOIN {journal} i ON i.persistence_id = m.room AND i.sequence_number = CASE WHEN m.read_to > 0 THEN m.read_to ELSE (
                SELECT sequence_number FROM {journal}
                WHERE persistence_id = m.room AND manifest <> '{RoomWire.Message}' AND {store.Sql.HasBytes(
                "message",
                "field"
            )}
                    AND sequence_number > (SELECT max(sequence_number) - {SearchedMax} FROM {journal} WHERE persistence_id = m.room)
                ORDER BY sequence_number DESC LIMIT 1) END
            WHERE m.user_name = @user AND m.since = 0 AND @room IN ('', m.room) AND EXISTS (SELECT 1 FROM {blocks} WHERE user_name = @user)
            """;
        _blocked = $"SELECT blocked FROM {blocks} WHERE user_name = @user AND {store.Sql.Among("blocked", "senders")}";
    }

    /// <summary>The journal ids of their rooms; only that of <paramref name="room"/>, if it is given.</summary>
    /// <exception cref="DbException">The database is unavailable.</exception>
    public async Task<List<string>> OfAsync(string user, string? room = null)
    {
        var field = new StringValue { Value = user }.ToByteArray()[1..]; // The name with its length, as any field of an event has it.
        var invitations = await _reader
            .ReadAsync(
                new StoreStatement(
                    _invitations,
                    ("user", user),
                    ("field", field),
                    ("room", room is null ? "" : RoomJournal.IdOf(room))
                ),
                row => (Id: row.GetString(0), Sender: SenderOf(row, user), HasBlockedMember: row.GetBoolean(3))
            )
            .ConfigureAwait(false);
        if (invitations.Count == 0)
            return [];

        var senders = _store.Sql.List(invitations.Select(invitation => invitation.Sender).OfType<string>().Distinct());
        var blocked = await _reader
            .ReadAsync(new StoreStatement(_blocked, ("user", user), ("senders", senders)), row => row.GetString(0))
            .ConfigureAwait(false);
        return
        [
            .. invitations
                .Where(one => one.Sender is null ? one.HasBlockedMember : blocked.Contains(one.Sender))
                .Select(one => one.Id),
        ];
    }

    private static string? SenderOf(DbDataReader row, string user) =>
        !row.IsDBNull(1)
        && RoomWire.ReadEvent(row.GetString(1), row.GetFieldValue<byte[]>(2)).Event is var happened
        && happened.Invites(user)
            ? happened.User
            : null;
}
