using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>What happened in a conference beside what happens in any room.</summary>
internal abstract record ConferenceEvent(string User) : RoomEvent(User)
{
    /// <summary>It exists, with the user its host. A later one begins a new meeting after the end, or else changes the plan.</summary>
    public sealed record Scheduled(string User, ConferencePlan Plan) : ConferenceEvent(User)
    {
        public override string Kind => "scheduled";

        public override EventFacts Describe() =>
            new(RoomEntryKind.Did) { OwnFields = json => ConferenceJson.WritePlan(json, Plan) };
    }

    /// <summary>The user waits to be let in.</summary>
    public sealed record Waits(string User) : ConferenceEvent(User)
    {
        /// <inheritdoc cref="Person.IsGuest" />
        public bool IsGuest { get; init; }

        public override string Kind => "waits";

        public override EventFacts Describe() => new(RoomEntryKind.Did);
    }

    /// <summary>Its audio and video go over another node, or over none: who sends and receives begins anew there.</summary>
    public sealed record Placed(MediaPlace Media) : ConferenceEvent("")
    {
        public override string Kind => "placed";

        public override int TextLength => Media.Node.Length + Media.Reason.Length;

        public override EventFacts Describe() =>
            new(RoomEntryKind.Did) { OwnFields = json => ConferenceJson.WritePlace(json, Media) };
    }

    /// <summary>In a conference with relays, one participant's audio and video go over a node, or over none.</summary>
    /// <param name="User">The participant. If empty, the conference has another home server, which moves nobody.</param>
    /// <param name="Zone">Where the participant is.</param>
    /// <param name="Server">The node, or the reason why there is none.</param>
    public sealed record Assigned(string User, string Zone, MediaPlace Server) : ConferenceEvent(User)
    {
        /// <summary>The participant was assigned before, so their client must reconnect its media.</summary>
        public bool IsMove { get; init; }

        public override string Kind => "assigned";

        public override int TextLength => Zone.Length + Server.Node.Length + Server.Reason.Length;

        public override EventFacts Describe() =>
            new(RoomEntryKind.Did) { OwnFields = json => ConferenceJson.WritePlace(json, Server) };
    }

    /// <summary>The user did something.</summary>
    /// <param name="User">Who.</param>
    /// <param name="Act">What.</param>
    /// <param name="Whom">To whom, never empty where it concerns one person.</param>
    /// <param name="Sends">With <see cref="ConferenceAct.Send"/>.</param>
    public sealed record Did(string User, ConferenceAct Act, string Whom, MediaKinds Sends) : ConferenceEvent(User)
    {
        /// <summary>In a webinar: whether the participants see <see cref="Whom"/> by name after it; null if that cannot change.</summary>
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
