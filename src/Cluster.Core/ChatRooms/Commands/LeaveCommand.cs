[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.LeaveCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Ends a membership, or declines an invitation.</summary>
internal sealed record LeaveCommand(string User) : RoomCommand(User)
{
    /// <summary>
    /// A conversation stays listed if it has a message after this event. Only the caller's node uses it.
    /// </summary>
    public long HidesUpTo { get; init; } = long.MaxValue;

    public override uint ContentFingerprint => ComputeFingerprint("leave");

    public override RoomEffects Effects => RoomEffects.None;
}

/// <summary>The user left the room.</summary>
internal sealed record LeftEvent(string User) : RoomEvent(User)
{
    /// <summary>Whether the next event is the same user's join on another device. Only conferences set it.</summary>
    public bool IsReplaced { get; init; }

    public override string Kind => "left";

    public override bool EndsMembershipOf(string user) => user == User;

    public override EventFacts Describe() => new(RoomEntryKind.Left);
}

internal sealed class LeaveCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<LeaveCommand>(2, "Leave", _ => new(), wire => new(wire.User));
        codecs.Look<LeftEvent>(webhook: "member.left", archive: "left", read: (user, _) => new(user));
        codecs.Event<LeftEvent>(
            "room.left.v1",
            left => new() { Off = left.IsReplaced, Audience = left.IsOfAudience },
            wire => new(wire.User) { IsReplaced = wire.Off, IsOfAudience = wire.Audience }
        );
    }
}
