using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>The events that only conferences have. Joins, leaves and messages use the events of all rooms.</summary>
internal abstract record ConferenceEvent(string User) : RoomEvent(User)
{
    /// <summary>
    /// The conference was created with the user as its host. After the end, this event begins a new meeting. During a
    /// meeting, it changes the plan.
    /// </summary>
    public sealed record Scheduled(string User, ConferencePlan Plan) : ConferenceEvent(User)
    {
        public override string Kind => "scheduled";

        public override EventFacts Describe() =>
            new(RoomEntryKind.Did) { OwnFields = json => ConferenceJson.WritePlan(json, Plan) };
    }

    /// <summary>The user waits to be admitted.</summary>
    public sealed record Waits(string User) : ConferenceEvent(User)
    {
        /// <inheritdoc cref="Participant.IsGuest" />
        public bool IsGuest { get; init; }

        public override string Kind => "waits";

        public override EventFacts Describe() => new(RoomEntryKind.Did);
    }

    /// <summary>The conference has a new media server, or none. All participants must reconnect their media.</summary>
    public sealed record Placed(MediaPlace Media) : ConferenceEvent("")
    {
        public override string Kind => "placed";

        public override int TextLength => Media.Node.Length + Media.Reason.Length;

        public override EventFacts Describe() =>
            new(RoomEntryKind.Did) { OwnFields = json => ConferenceJson.WritePlace(json, Media) };
    }

    /// <summary>In a conference with media relays, a participant was assigned to a media server, or to none.</summary>
    /// <param name="User">
    /// The participant. If it is empty, the event sets the conference's home server (<see cref="Conference.Media"/>),
    /// and no participant moves.
    /// </param>
    /// <param name="Zone">The participant's zone.</param>
    /// <param name="Server">The server's node, or the reason why there is none.</param>
    public sealed record Assigned(string User, string Zone, MediaPlace Server) : ConferenceEvent(User)
    {
        /// <summary>
        /// Whether the participant was assigned before, so that their client must reconnect its media.
        /// </summary>
        public bool IsMove { get; init; }

        public override string Kind => "assigned";

        public override int TextLength => Zone.Length + Server.Node.Length + Server.Reason.Length;

        public override EventFacts Describe() =>
            new(RoomEntryKind.Did) { OwnFields = json => ConferenceJson.WritePlace(json, Server) };
    }

    /// <summary>A <see cref="ConferenceAct"/> was performed.</summary>
    /// <param name="User">The acting user; empty if the conference's rules caused the action.</param>
    /// <param name="Act">The action.</param>
    /// <param name="Whom">The target user; empty only if the action applies to the whole conference.</param>
    /// <param name="Sends">With <see cref="ConferenceAct.Send"/>: the media that the user sends from now on.</param>
    public sealed record Did(string User, ConferenceAct Act, string Whom, MediaKinds Sends) : ConferenceEvent(User)
    {
        /// <summary>
        /// In a webinar, which only counts its audience: whether <see cref="Whom"/> is shown by name after this event
        /// (see <see cref="Webinar.IsListed"/>). It is null if the event cannot change that.
        /// </summary>
        public bool? IsListed { get; init; }

        public override string Kind => "did";

        public override int TextLength => Whom.Length;

        public override bool EndsMembershipOf(string user) =>
            Act == ConferenceAct.End || (Act == ConferenceAct.Remove && user == Whom);

        public override bool Invites(string user) => Act == ConferenceAct.Invite && user == Whom;

        public override EventFacts Describe() =>
            new(RoomEntryKind.Did)
            {
                Act = Act,
                Whom = Whom,
                OwnFields =
                    Act == ConferenceAct.Send ? json => ConferenceJson.WriteMedia(json, Sends)
                    : IsListed is { } isListed ? json => json.WriteBoolean("listed", isListed)
                    : null,
            };
    }
}
