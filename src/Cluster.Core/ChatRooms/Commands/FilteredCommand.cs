[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.FilteredCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>
/// A placeholder for a command that a filter or the policy has rejected. It is sent with that command's id, so that the
/// room counts the id as handled.
/// </summary>
internal sealed record FilteredCommand(string User) : RoomCommand(User)
{
    public override uint ContentFingerprint => ComputeFingerprint("filtered");
}

internal sealed class FilteredCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs) =>
        codecs.Command<FilteredCommand>(12, "Filtered", _ => new(), wire => new(wire.User));
}
