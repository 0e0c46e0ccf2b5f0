using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>
/// The rules of webinars: which participants may send media, and which are shown by name. In other conferences, all
/// participants may send and are shown.
/// </summary>
internal static class Webinar
{
    public const string AudienceCannotSend =
        "You are in the audience, which cannot send. Raise your hand, and a host can bring you on stage.";

    public static bool MaySend(ConferencePlan plan, Participant participant) =>
        !plan.IsWebinar || participant.IsHost || participant.IsOnStage;

    /// <summary>
    /// Returns whether a user is shown by name. That applies to users who may send, who have raised their hand, or who
    /// wait for a host to admit them. All others are only counted.
    /// </summary>
    public static bool IsListed(ConferencePlan plan, Participant participant) =>
        MaySend(plan, participant)
        || participant.HasHandUp
        || (participant.Status == ParticipantStatus.Waiting && (plan.HasLobby || participant.IsGuest));

    /// <summary>
    /// Records in each event of a decision whether its user is shown by name. The subscriptions that pass events to
    /// clients do not have the conference's state, so they can only read this from the event.
    /// </summary>
    /// <param name="decision">A decision whose events are not applied yet.</param>
    /// <param name="plan">The conference's plan.</param>
    /// <param name="participantOf">Returns the conference's record of a user.</param>
    public static RoomDecision AnnotateVisibility(
        RoomDecision decision,
        ConferencePlan plan,
        Func<string, Participant> participantOf
    )
    {
        return !plan.IsWebinar || decision.Event is null
            ? decision
            : decision with
            {
                First = decision.First is { } first ? Annotate(first) : null,
                Event = Annotate(decision.Event),
                Then = decision.Then?.Select(Annotate).ToList(),
            };

        bool Leaves(string user) => decision.Event is LeftEvent left && left.User == user;

        RoomEvent Annotate(RoomEvent roomEvent) =>
            roomEvent switch
            {
                JoinedEvent joined => joined with
                {
                    IsOfAudience = !joined.IsAdmin && !participantOf(joined.User).IsHost,
                },
                LeftEvent or ConferenceEvent.Assigned { User.Length: > 0 } => roomEvent with
                {
                    IsOfAudience = !IsListed(plan, participantOf(roomEvent.User)),
                },
                ConferenceEvent.Waits waits => waits with { IsOfAudience = !plan.HasLobby && !waits.IsGuest },
                ConferenceEvent.Did did
                    when MayChangeList(did.Act)
                        && !Leaves(did.Whom)
                        && participantOf(did.Whom) is { Status: ParticipantStatus.Here } target => did with
                {
                    IsListed = IsListed(plan, target.After(did, plan)),
                },
                _ => roomEvent,
            };
    }

    private static bool MayChangeList(ConferenceAct act) =>
        act
            is ConferenceAct.Hand
                or ConferenceAct.Unhand
                or ConferenceAct.Stage
                or ConferenceAct.Unstage
                or ConferenceAct.Host
                or ConferenceAct.Unhost;
}
