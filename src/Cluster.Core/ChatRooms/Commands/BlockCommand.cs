[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.BlockCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>
/// Blocks the other user of a direct conversation or, with <c>IsOff</c>, unblocks them. The conversation need not
/// exist.
/// </summary>
internal sealed record BlockCommand(string User, bool IsOff = false) : RoomCommand(User)
{
    public override uint ContentFingerprint => ComputeFingerprint(IsOff ? "unblock" : "block");

    public override RoomEffects Effects => RoomEffects.None;

    public override Rejection? Validate(RoomKind kind) =>
        kind == RoomKind.Direct
            ? null
            : Rejection.Invalid("room", "To block a user, name the direct conversation with them.");
}

/// <summary>
/// The user blocked the other user of a conversation or, with <c>IsOff</c>, unblocked them. A blocked user can neither
/// write to the blocker nor invite them.
/// </summary>
internal sealed record BlockedEvent(string User, bool IsOff) : RoomEvent(User)
{
    public override string Kind => "blocked";

    public override EventFacts Describe() => new(RoomEntryKind.Blocked) { IsOff = IsOff };
}

internal sealed class BlockCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<BlockCommand>(
            20,
            "Block",
            block => new() { Off = block.IsOff },
            wire => new(wire.User, wire.Off)
        );
        codecs.Look<BlockedEvent>(archive: "blocked", read: (user, facts) => new(user, facts.IsOff));
        codecs.Event<BlockedEvent>(
            "room.blocked.v1",
            blocked => new() { Off = blocked.IsOff },
            wire => new(wire.User, wire.Off)
        );
    }
}
