using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>Who may send in a conference, and whom its participants see by name. Outside a webinar, both hold for everybody.</summary>
internal static class Webinar
{
    public const string AudienceCannotSend =
        "You are in the audience, which cannot send. Raise your hand, and a host can bring you on stage.";

    public static bool MaySend(ConferencePlan plan, Person person) =>
        !plan.IsWebinar || person.IsHost || person.IsOnStage;

    /// <summary>Hosts need the names of those who ask for something. All others are only counted.</summary>
    public static bool IsListed(ConferencePlan plan, Person person) =>
        MaySend(plan, person)
        || person.HasHandUp
        || (person.Standing == PersonStanding.Waiting && (plan.HasLobby || person.IsGuest));

    /// <summary>Adds to each event what a stream needs to know, since a stream has no state of the conference.</summary>
    /// <param name="decision">Its events are not applied yet.</param>
    /// <param name="plan">The conference's plan.</param>
    /// <param name="personOf">What the conference knows of a user.</param>
    public static RoomDecision Mark(RoomDecision decision, ConferencePlan plan, Func<string, Person> personOf)
    {
        return !plan.IsWebinar || decision.Event is null
            ? decision
            : decision with
            {
                First = decision.First is { } first ? Marked(first) : null,
                Event = Marked(decision.Event),
                Then = decision.Then?.Select(Marked).ToList(),
            };

        bool Leaves(string user) => decision.Event is LeftEvent left && left.User == user;

        RoomEvent Marked(RoomEvent happened) =>
            happened switch
            {
                JoinedEvent joined => joined with { IsOfAudience = !joined.IsAdmin && !personOf(joined.User).IsHost },
                LeftEvent or ConferenceEvent.Assigned { User.Length: > 0 } => happened with
                {
                    IsOfAudience = !IsListed(plan, personOf(happened.User)),
                },
                ConferenceEvent.Waits waits => waits with { IsOfAudience = !plan.HasLobby && !waits.IsGuest },
                ConferenceEvent.Did did
                    when MayChangeList(did.Act)
                        && !Leaves(did.Whom)
                        && personOf(did.Whom) is { Standing: PersonStanding.Here } whom => did with
                {
                    IsListed = IsListed(plan, whom.After(did, plan)),
                },
                _ => happened,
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
