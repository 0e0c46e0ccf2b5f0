[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.EraseCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>
/// The rights that a user id has gained in a room since its user was erased. They belong to a new user who was given
/// the same id. The enum's values are sent between nodes, so they must not change.
/// </summary>
[Flags]
internal enum GainedRights
{
    None = 0,

    /// <summary>
    /// Since the erasure, the id has created or joined the room or, in a direct conversation, either user has sent a
    /// message.
    /// </summary>
    Membership = 1,

    /// <summary>The id was invited or admitted.</summary>
    Invitation = 2,

    /// <summary>The id has blocked the other user of the conversation.</summary>
    Block = 4,

    /// <summary>The id has become a host of the conference.</summary>
    Host = 8,
}

/// <summary>
/// Removes all rights of an erased user that a later user with the same id must not inherit. Bans and blocks against
/// the id stay.
/// </summary>
/// <remarks>Only the erasure of a user's data sends it.</remarks>
internal sealed record EraseCommand(string User) : RoomCommand(User)
{
    /// <summary>
    /// If an upgrade removes the rights of a user whose content was erased before, this is the sequence number of the
    /// room's last event before that erasure. It is 0 if both are removed together.
    /// </summary>
    public long UpTo { get; init; }

    /// <summary>
    /// The rights that belong to a later user of the id, because they were gained after <see cref="UpTo"/>.
    /// </summary>
    public GainedRights Kept { get; init; }

    public override uint ContentFingerprint => ComputeFingerprint("erase", number: UpTo);

    public bool Keeps(GainedRights any) => (Kept & any) != 0;

    /// <summary>
    /// Returns whether a membership that began at event <paramref name="since"/> belongs to a later user of the id.
    /// <see cref="Kept"/> alone cannot tell, because the membership may have begun after that value was computed from
    /// the journal.
    /// </summary>
    public bool KeepsMembership(long since) => Keeps(GainedRights.Membership) || (UpTo > 0 && since > UpTo);
}

/// <summary>
/// The user was erased. The room forgets what it would otherwise keep for the id after a leave: the right to rejoin as
/// the owner, the guest role or, in a direct conversation, the right to read the earlier messages.
/// </summary>
/// <param name="User">The erased user's id.</param>
/// <param name="UpTo">
/// If the id's present user stays in the room: the last event that they may not read, because it was an earlier user's,
/// or was imported for them by mistake. Otherwise 0.
/// </param>
internal sealed record ErasedEvent(string User, long UpTo = 0) : RoomEvent(User)
{
    public override string Kind => "erased";

    public override bool EndsMembershipOf(string user) => user == User && UpTo == 0;

    public override EventFacts Describe() =>
        new(RoomEntryKind.Erased) { OwnFields = UpTo > 0 ? json => json.WriteNumber("upTo", UpTo) : null };
}

internal sealed class EraseCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<EraseCommand>(
            30,
            "Erase",
            erase => new() { TargetSeq = erase.UpTo, Act = (int)erase.Kept },
            wire => new(wire.User) { UpTo = wire.TargetSeq, Kept = (GainedRights)wire.Act }
        );
        codecs.Look<ErasedEvent>(archive: "erased", read: (user, facts) => new(user, facts.MessageSeq));
        codecs.Event<ErasedEvent>(
            "room.erased.v1",
            erased => new() { TargetSeq = erased.UpTo },
            wire => new(wire.User, wire.TargetSeq)
        );
    }
}
