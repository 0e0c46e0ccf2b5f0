using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>Who may perform each <see cref="ConferenceAct"/>, and whether it changes anything.</summary>
internal static class ConferenceActs
{
    public static RoomDecision Decide(Conference conference, ConferenceCommand.Do act)
    {
        var who = conference.Of(act.User);
        var whom = conference.Of(act.Whom.Length > 0 ? act.Whom : act.User);
        var leads = conference.Leads(act);
        if (who.Standing != PersonStanding.Here && !leads)
            return RoomRefusal.NotInRoom;
        var isSelf = whom.Name == who.Name;
        var isAllowed = act.Act switch
        {
            ConferenceAct.Mute or ConferenceAct.Unhand or ConferenceAct.Unstage => isSelf || leads,
            ConferenceAct.Unmute or ConferenceAct.Hand or ConferenceAct.Send => isSelf,
            ConferenceAct.Remove or ConferenceAct.Unhost when whom.IsAdmin => act.IsAdmin,
            _ => leads,
        };
        if (!isAllowed)
            return RoomRefusal.NotHost;
        if (ChangesAll(conference, act.Act) is { } isNews)
            return isNews ? new ConferenceEvent.Did(act.User, act.Act, "", act.Sends) : null;

        var refusal = WhyNot(conference, act, whom, isSelf);
        return refusal == RoomRefusal.None && Changes(conference.Plan, act, whom)
            ? new ConferenceEvent.Did(act.User, act.Act, whom.Name, act.Sends)
            : refusal;
    }

    /// <summary>Null if the act concerns one person.</summary>
    private static bool? ChangesAll(Conference conference, ConferenceAct act) =>
        act switch
        {
            ConferenceAct.Start => !conference.IsStarted,
            ConferenceAct.End or ConferenceAct.RevokeLinks => true,
            ConferenceAct.Lock => !conference.IsLocked,
            ConferenceAct.Unlock => conference.IsLocked,
            ConferenceAct.Pin => !conference.IsPinned,
            ConferenceAct.Unpin => conference.IsPinned,
            _ => null,
        };

    private static RoomRefusal WhyNot(Conference conference, ConferenceCommand.Do act, Person whom, bool isSelf) =>
        act.Act switch
        {
            ConferenceAct.Admit => whom.Standing is PersonStanding.Waiting or PersonStanding.Removed
                ? RoomRefusal.None
                : RoomRefusal.NobodyThere,
            ConferenceAct.Invite => RoomRefusal.None,
            ConferenceAct.Remove
            or ConferenceAct.Unhost when whom.IsHost && conference.People.All.Count(p => p.IsHost) == 1 =>
                RoomRefusal.LastHost,
            ConferenceAct.Host when whom.IsGuest => RoomRefusal.NotAllowed,
            ConferenceAct.Remove or ConferenceAct.Host => whom.Standing is PersonStanding.None or PersonStanding.Removed
                ? RoomRefusal.NobodyThere
                : RoomRefusal.None,
            ConferenceAct.Unhost => whom.Standing == PersonStanding.None ? RoomRefusal.NobodyThere : RoomRefusal.None,
            _ when whom.Standing != PersonStanding.Here => isSelf ? RoomRefusal.NotInRoom : RoomRefusal.NobodyThere,
            ConferenceAct.Send when (act.Sends & ~conference.Plan.Media) != 0 => RoomRefusal.MediaNotAllowed,
            ConferenceAct.Send when act.Sends != MediaKinds.None && !Webinar.MaySend(conference.Plan, whom) =>
                RoomRefusal.NotOnStage,
            ConferenceAct.Stage when !Webinar.MaySend(conference.Plan, whom) && !whom.HasHandUp =>
                RoomRefusal.NoRaisedHand,
            _ => RoomRefusal.None,
        };

    private static bool Changes(ConferencePlan plan, ConferenceCommand.Do act, Person whom) =>
        act.Act switch
        {
            ConferenceAct.Admit or ConferenceAct.Remove => true,
            ConferenceAct.Invite => whom.Standing != PersonStanding.Here && !whom.IsHost,
            ConferenceAct.Stage => !Webinar.MaySend(plan, whom),

            // The same kinds as before may come by a new connection, which the others must subscribe to.
            ConferenceAct.Send => act.Sends != MediaKinds.None || whom.Sends != MediaKinds.None,
            _ => whom.After(new ConferenceEvent.Did(act.User, act.Act, whom.Name, act.Sends), plan) != whom,
        };
}
