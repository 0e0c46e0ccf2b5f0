using ActorCluster.ChatRooms;

[assembly: ActorCluster.Rooms.RoomCodec<ActorCluster.Rooms.EraseCodec>]

namespace ActorCluster.Rooms;

/// <summary>What an id has gained in a room since its user was erased. The numbers cross the wire.</summary>
[Flags]
internal enum Gains
{
    None = 0,

    /// <summary>The id has joined, or its conversation has a later message.</summary>
    Membership = 1,

    /// <summary>It was invited or admitted.</summary>
    Invitation = 2,
    Block = 4,
    Host = 8,
}

/// <summary>Takes from an id all that its next owner must not inherit. Bans and blocks against the id stay.</summary>
/// <remarks>Only an erasure sends it.</remarks>
internal sealed record EraseCommand(string User) : RoomCommand(User)
{
    /// <summary>For an erasure that is completed late: the room's last event before it. Otherwise 0.</summary>
    public long UpTo { get; init; }

    /// <summary>What belongs to the id's next owner, because it came after <see cref="UpTo"/>.</summary>
    public Gains Kept { get; init; }

    public override uint Mark => MarkOf("erase", number: UpTo);

    public bool Keeps(Gains any) => (Kept & any) != 0;

    /// <summary>Whether a membership is the next owner's. It may have begun after <see cref="Kept"/> was read from the journal.</summary>
    public bool KeepsMembership(long since) => Keeps(Gains.Membership) || (UpTo > 0 && since > UpTo);
}

/// <summary>The user was erased, and the room has dropped the rights that would outlive a leave.</summary>
/// <param name="User">The erased user's id.</param>
/// <param name="UpTo">If the id's next owner is in the room already: the last event that they may not read. Else 0.</param>
internal sealed record ErasedEvent(string User, long UpTo = 0) : RoomEvent(User)
{
    public override string Kind => "erased";

    public override bool EndsMembershipOf(string user) => user == User && UpTo == 0;

    public override EventFacts Describe() => new(RoomEntryKind.Erased);
}

internal sealed class EraseCodec : IRoomCodec
{
    public const string Capability = "actorcluster:erased";

    public void Register(RoomCodecs codecs)
    {
        codecs.Command<EraseCommand>(
            30,
            "Erase",
            erase => new() { Of = erase.UpTo, Act = (int)erase.Kept },
            wire => new(wire.User) { UpTo = wire.Of, Kept = (Gains)wire.Act },
            Capability
        );
        codecs.Event<ErasedEvent>(
            "room.erased.v1",
            erased => new() { Of = erased.UpTo },
            wire => new(wire.User, wire.Of)
        );
    }
}
