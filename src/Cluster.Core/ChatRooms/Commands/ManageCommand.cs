[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.ChatRooms.ManageCodec>]

namespace ActorCluster.ChatRooms;

/// <summary>Changes the room, or a user's role or membership in it.</summary>
/// <param name="User">The user who acts.</param>
/// <param name="Act">The change.</param>
/// <param name="Whom">The user whom it concerns; empty if it concerns the room.</param>
/// <param name="Text">The new title or topic, for <see cref="RoomAct.Title"/> and <see cref="RoomAct.Topic"/>.</param>
internal sealed record ManageCommand(string User, RoomAct Act, string Whom = "", string Text = "") : RoomCommand(User)
{
    /// <summary>
    /// Whether an invitation is stored although the user is already invited. It is set if the existing invitation is
    /// hidden from the user, because they have blocked its sender.
    /// </summary>
    public bool ReplacesInvitation { get; init; }

    public override uint ContentFingerprint => ComputeFingerprint("manage", Text, Whom, (long)Act);

    public override RoomEffects Effects => Act == RoomAct.Invite ? RoomEffects.Invite : RoomEffects.Moderate;

    public override int TextLength => Whom.Length + Text.Length;

    public static bool ConcernsTheRoom(RoomAct act) =>
        act is RoomAct.Title or RoomAct.Topic or RoomAct.Close or RoomAct.Open;

    public override Rejection? Validate(RoomKind kind)
    {
        if (!Enum.IsDefined(Act))
            return Rejection.OutOfRange("act", "There is no such action.");
        if (Act is RoomAct.Title or RoomAct.Topic)
            return Rejection.ValidateLine(Text, "text");
        if (ConcernsTheRoom(Act) || ChatNames.IsUser(Whom))
            return null;
        var act = $"{Act}".ToLowerInvariant();
        return Rejection.Invalid(
            "whom",
            $"The action '{act}' needs a user name of 1 to {ChatNames.CharactersMax} characters in 'whom'."
        );
    }
}

/// <summary>The user changed the room, or the role or membership of the user <c>Whom</c>.</summary>
internal sealed record ManagedEvent(string User, RoomAct Act, string Whom, string Text) : RoomEvent(User)
{
    public override string Kind => "did";

    public override int TextLength => Whom.Length + Text.Length;

    public override bool EndsMembershipOf(string user) => Act is RoomAct.Remove or RoomAct.Ban && user == Whom;

    public override bool Invites(string user) => Act == RoomAct.Invite && user == Whom;

    public override EventFacts Describe() =>
        new(RoomEntryKind.Did)
        {
            Act = Act,
            Whom = Whom,
            Text = Act is RoomAct.Title or RoomAct.Topic ? Text : null,
        };
}

internal sealed class ManageCodec : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        codecs.Command<ManageCommand>(
            6,
            "Manage",
            manage =>
                new()
                {
                    Act = (int)manage.Act,
                    Whom = manage.Whom,
                    Text = manage.Text,
                    Off = manage.ReplacesInvitation,
                },
            wire => new(wire.User, ActOf(wire.Act), wire.Whom, wire.Text) { ReplacesInvitation = wire.Off }
        );
        codecs.Event<ManagedEvent>("room.managed.v1", Write, wire =>
            new(wire.User, ActOf(wire.Act), wire.Whom, wire.Text)
        );
    }

    private static Wire.RoomEvent Write(ManagedEvent managed)
    {
        var wire = new Wire.RoomEvent { Act = (int)managed.Act, Whom = managed.Whom };
        if (managed.Text.Length > 0)
            wire.Text = managed.Text;
        return wire;
    }

    /// <exception cref="InvalidDataException">A newer release wrote the value.</exception>
    private static RoomAct ActOf(int act) =>
        Enum.IsDefined((RoomAct)act)
            ? (RoomAct)act
            : throw new InvalidDataException($"This release does not know the room action {act}; update this node.");
}
