[assembly: ActorCluster.Rooms.RoomCodec<ActorCluster.Rooms.FilteredCodec>]

namespace ActorCluster.Rooms;

/// <summary>
/// Goes to the room in place of a command that a filter rejected. Only the room knows whether an earlier attempt of that command passed and
/// took effect, and the client's next command waits until the room has seen this id.
/// </summary>
internal sealed record FilteredCommand(string User) : RoomCommand(User)
{
    public override uint Mark => MarkOf("filtered");
}

internal sealed class FilteredCodec : IRoomCodec
{
    public const string Capability = "actorcluster:filters";

    public void Register(RoomCodecs codecs) => codecs.Command<FilteredCommand>(12, "Filtered", _ => new(), wire => new(wire.User), Capability);
}
