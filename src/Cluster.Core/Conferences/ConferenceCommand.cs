using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>What is asked of a conference beside what is asked of any room: to join, to leave, to say something.</summary>
internal abstract record ConferenceCommand(string User) : RoomCommand(User)
{
    /// <summary>Makes the conference, with the user its host, who is not in it yet.</summary>
    public sealed record Schedule(string User, ConferencePlan Plan) : ConferenceCommand(User)
    {
        /// <summary>All members can replay a second meeting, so a host may open a conference that has ended.</summary>
        public bool MayReopen { get; init; }

        /// <inheritdoc />
        public override uint Mark => MarkOf("schedule");

        public override RoomEffects Effects => RoomEffects.Create | RoomEffects.Read;

        public override string? Capability => Plan.IsWebinar ? ConferenceWire.Stages : null;

        public override Rejection? Validate(RoomKind kind) =>
            Plan.Fault() is { } fault ? Rejection.Invalid("plan", fault) : null;
    }

    /// <summary>Moves the start; null for at once.</summary>
    public sealed record Reschedule(string User, DateTimeOffset? Starts) : ConferenceCommand(User)
    {
        public override uint Mark => MarkOf("reschedule", number: Starts?.ToUnixTimeMilliseconds() ?? 0);

        public override Rejection? Validate(RoomKind kind) =>
            new ConferencePlan { Starts = Starts }.Fault() is { } fault ? Rejection.Invalid("starts", fault) : null;
    }

    /// <summary>Does something in it.</summary>
    /// <param name="User">Who.</param>
    /// <param name="Act">What.</param>
    /// <param name="Whom">To whom; empty for himself, or where it concerns all.</param>
    /// <param name="Sends">With <see cref="ConferenceAct.Send"/>.</param>
    public sealed record Do(string User, ConferenceAct Act, string Whom = "", MediaKinds Sends = MediaKinds.None)
        : ConferenceCommand(User)
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf("do", whom: Whom, number: ((long)Act << 8) + (long)Sends);

        public override int TextLength => Whom.Length;

        public override RoomEffects Effects =>
            Act switch
            {
                ConferenceAct.Invite => RoomEffects.Invite,
                ConferenceAct.Unmute or ConferenceAct.Hand or ConferenceAct.Send => RoomEffects.None,
                ConferenceAct.Mute
                or ConferenceAct.Unhand
                or ConferenceAct.Unstage when Whom.Length == 0 || Whom == User => RoomEffects.None,
                _ => RoomEffects.Moderate,
            };

        public override string? Capability =>
            Act switch
            {
                ConferenceAct.Invite => ConferenceWire.Capability,
                ConferenceAct.RevokeLinks => ConferenceWire.Guests,
                ConferenceAct.Stage or ConferenceAct.Unstage => ConferenceWire.Stages,
                _ => null,
            };

        public override Rejection? Validate(RoomKind kind) =>
            !Enum.IsDefined(Act) ? Rejection.OutOfRange("act", "There is no such act.")
            : Whom.Length == 0 || ChatNames.IsUser(Whom) ? null
            : Rejection.Invalid(
                "whom",
                $"whom has 1 to {ChatNames.CharactersMax} characters and no control characters."
            );
    }

    /// <summary>Its audio and video go over another node from now on. Never from outside.</summary>
    public sealed record Place(MediaPlace Media) : ConferenceCommand("")
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf("place");
    }

    /// <summary>As <see cref="ConferenceEvent.Assigned"/>. Never from outside.</summary>
    public sealed record Assign(string User, string Zone, MediaPlace Server) : ConferenceCommand(User)
    {
        public override uint Mark => MarkOf("assign");
    }

    /// <summary>No node holds a connection of the user any more. Never from outside.</summary>
    public sealed record Lose(string User) : ConferenceCommand(User)
    {
        /// <inheritdoc />
        public override uint Mark => MarkOf("lose");
    }
}
