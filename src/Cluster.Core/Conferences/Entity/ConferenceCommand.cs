using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>
/// The commands that only conferences accept. Joining, leaving and chatting use the commands of all rooms.
/// </summary>
internal abstract record ConferenceCommand(string User) : RoomCommand(User)
{
    /// <summary>Creates the conference with the user as its host. The host does not join yet.</summary>
    public sealed record Schedule(string User, ConferencePlan Plan) : ConferenceCommand(User)
    {
        /// <summary>
        /// Whether a host may reopen a conference that has ended. It is set only if all cluster members can replay the
        /// events of a second meeting.
        /// </summary>
        public bool MayReopen { get; init; }

        /// <inheritdoc />
        public override uint ContentFingerprint => ComputeFingerprint("schedule");

        public override RoomEffects Effects => RoomEffects.Create | RoomEffects.Read;

        public override Rejection? Validate(RoomKind kind) =>
            Plan.FindError() is { } error ? Rejection.Invalid("plan", error) : null;
    }

    /// <summary>Changes the start time; null opens the conference at once.</summary>
    public sealed record Reschedule(string User, DateTimeOffset? Starts) : ConferenceCommand(User)
    {
        public override uint ContentFingerprint =>
            ComputeFingerprint("reschedule", number: Starts?.ToUnixTimeMilliseconds() ?? 0);

        public override Rejection? Validate(RoomKind kind) =>
            new ConferencePlan { Starts = Starts }.FindError() is { } error ? Rejection.Invalid("starts", error) : null;
    }

    /// <summary>Performs a <see cref="ConferenceAct"/>.</summary>
    /// <param name="User">The acting user.</param>
    /// <param name="Act">The action.</param>
    /// <param name="Whom">
    /// The target user; empty for the acting user, or if the action applies to the whole conference.
    /// </param>
    /// <param name="Sends">With <see cref="ConferenceAct.Send"/>: the media that the user sends from now on.</param>
    public sealed record Do(string User, ConferenceAct Act, string Whom = "", MediaKinds Sends = MediaKinds.None)
        : ConferenceCommand(User)
    {
        /// <inheritdoc />
        public override uint ContentFingerprint =>
            ComputeFingerprint("do", secondText: Whom, number: ((long)Act << 8) + (long)Sends);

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

        public override Rejection? Validate(RoomKind kind)
        {
            if (!Enum.IsDefined(Act))
                return Rejection.OutOfRange("act", "There is no such action.");
            if (Whom.Length == 0 || ChatNames.IsUser(Whom))
                return null;
            return Rejection.Invalid(
                "whom",
                $"whom must have 1 to {ChatNames.CharactersMax} characters and no control characters."
            );
        }
    }

    /// <summary>
    /// Records the conference's new media server. Only the conference's own actor issues this command.
    /// </summary>
    public sealed record Place(MediaPlace Media) : ConferenceCommand("")
    {
        /// <inheritdoc />
        public override uint ContentFingerprint => ComputeFingerprint("place");
    }

    /// <summary>
    /// Records a <see cref="ConferenceEvent.Assigned"/>. Only the conference's own actor issues this command.
    /// </summary>
    public sealed record Assign(string User, string Zone, MediaPlace Server) : ConferenceCommand(User)
    {
        public override uint ContentFingerprint => ComputeFingerprint("assign");
    }

    /// <summary>
    /// Removes a user who has no connection on any node. Only the conference's own actor issues this command.
    /// </summary>
    public sealed record DropDisconnected(string User) : ConferenceCommand(User)
    {
        /// <inheritdoc />
        public override uint ContentFingerprint => ComputeFingerprint("lose");
    }
}
