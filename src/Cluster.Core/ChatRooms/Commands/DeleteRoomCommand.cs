[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.DeleteRoomCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Deletes a public or private room with all that it holds. Owners may do so.</summary>
internal sealed record DeleteRoomCommand(string User) : RoomCommand(User)
{
    public override uint ContentFingerprint => ComputeFingerprint("deleteRoom");
}

/// <summary>
/// A deleted room's tombstone. The next room of that name continues its sequence numbers, so that neither a former
/// actor nor a client's cursor can take one room for the other.
/// </summary>
internal sealed record RoomDeletedEvent(string User) : RoomEvent(User)
{
    public override string Kind => "roomDeleted";

    public override bool EndsMembershipOf(string user) => true;

    public override EventFacts Describe() => new(RoomEntryKind.RoomDeleted);
}

internal sealed class DeleteRoomCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<DeleteRoomCommand>(40, "DeleteRoom", _ => new(), wire => new(wire.User));
        codecs.Look<RoomDeletedEvent>(webhook: "room.deleted");
        codecs.Event<RoomDeletedEvent>("room.tombstone.v1", _ => new(), wire => new(wire.User));
    }
}
