using ActorCluster.Entities;
using ActorCluster.Persistence;

namespace ActorCluster.ChatRooms;

/// <summary>The snapshot of a room.</summary>
/// <param name="CreatedBy">The user who created the room; null if it does not exist yet.</param>
/// <param name="Members">The members, in the order of their joins.</param>
/// <param name="Clients">The commands whose retries are recognized, by client, the longest idle client first.</param>
/// <param name="State">The state that is specific to this kind of room; null for none.</param>
internal sealed record RoomSnapshot(
    string? CreatedBy,
    IReadOnlyList<RoomMember> Members,
    IReadOnlyList<ClientCommands> Clients,
    IRoomState? State = null
) : IWire, IReplacingSnapshot
{
    /// <summary>The further state of a chat room, such as its bans and invitations.</summary>
    public ChatRoomMetadata Metadata { get; init; } = ChatRoomMetadata.None;

    /// <inheritdoc cref="StoredEvent.Messages" />
    public long Messages { get; init; }

    /// <summary>
    /// The earliest time of any event since the room's creation, for nodes' clocks differ; 0 if it is not known.
    /// </summary>
    public long CreatedAt { get; init; }
}
