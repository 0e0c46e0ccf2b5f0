using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>
/// The rules for each <see cref="ConferenceAct"/>: which users may perform it, and whether it changes anything.
/// </summary>
internal static class ConferenceActs
{
    public static RoomDecision Decide(Conference conference, ConferenceCommand.Do act)
    {
        var actor = conference.GetOrBlank(act.User);
        var target = conference.GetOrBlank(act.Whom.Length > 0 ? act.Whom : act.User);
        var hasHostRights = conference.HasHostRights(act);
        if (actor.Status != ParticipantStatus.Here && !hasHostRights)
            return RoomRefusal.NotInRoom;
        var isSelf = target.Name == actor.Name;
        var isAllowed = act.Act switch
        {
            ConferenceAct.Mute or ConferenceAct.Unhand or ConferenceAct.Unstage => isSelf || hasHostRights,
            ConferenceAct.Unmute or ConferenceAct.Hand or ConferenceAct.Send => isSelf,
            ConferenceAct.Remove or ConferenceAct.Unhost when target.IsAdmin => act.IsAdmin,
            _ => hasHostRights,
        };
        if (!isAllowed)
            return RoomRefusal.NotHost;
        if (ChangesConference(conference, act.Act) is { } isChange)
            return isChange ? new ConferenceEvent.Did(act.User, act.Act, "", act.Sends) : null;

        var rejection = CheckTarget(conference, act, target, isSelf);
        return rejection == RoomRefusal.None && ChangesTarget(conference.Plan, act, target)
            ? new ConferenceEvent.Did(act.User, act.Act, target.Name, act.Sends)
            : rejection;
    }

    /// <summary>
    /// For an action on the whole conference, returns whether it changes anything. Returns null for an action on one
    /// user.
    /// </summary>
    private static bool? ChangesConference(Conference conference, ConferenceAct act) =>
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

    private static RoomRefusal CheckTarget(
        Conference conference,
        ConferenceCommand.Do act,
        Participant target,
        bool isSelf
    ) =>
        act.Act switch
        {
            ConferenceAct.Admit => target.Status is ParticipantStatus.Waiting or ParticipantStatus.Removed
                ? RoomRefusal.None
                : RoomRefusal.NobodyThere,
            ConferenceAct.Invite => RoomRefusal.None,
            ConferenceAct.Remove
            or ConferenceAct.Unhost when target.IsHost && conference.Participants.All.Count(p => p.IsHost) == 1 =>
                RoomRefusal.LastHost,
            ConferenceAct.Host when target.IsGuest => RoomRefusal.NotAllowed,
            ConferenceAct.Remove or ConferenceAct.Host => target.Status
                is ParticipantStatus.None
                    or ParticipantStatus.Removed
                ? RoomRefusal.NobodyThere
                : RoomRefusal.None,
            ConferenceAct.Unhost => target.Status == ParticipantStatus.None
                ? RoomRefusal.NobodyThere
                : RoomRefusal.None,
            _ when target.Status != ParticipantStatus.Here => isSelf ? RoomRefusal.NotInRoom : RoomRefusal.NobodyThere,
            ConferenceAct.Send when (act.Sends & ~conference.Plan.Media) != 0 => RoomRefusal.MediaNotAllowed,
            ConferenceAct.Send when act.Sends != MediaKinds.None && !Webinar.MaySend(conference.Plan, target) =>
                RoomRefusal.NotOnStage,
            ConferenceAct.Stage when !Webinar.MaySend(conference.Plan, target) && !target.HasHandUp =>
                RoomRefusal.NoRaisedHand,
            _ => RoomRefusal.None,
        };

    private static bool ChangesTarget(ConferencePlan plan, ConferenceCommand.Do act, Participant target) =>
        act.Act switch
        {
            ConferenceAct.Admit or ConferenceAct.Remove => true,
            ConferenceAct.Invite => target.Status != ParticipantStatus.Here && !target.IsHost,
            ConferenceAct.Stage => !Webinar.MaySend(plan, target),

            // Store the event even if the kinds of media are unchanged. The user may have opened a new connection, and
            // the event makes the other participants subscribe to it.
            ConferenceAct.Send => act.Sends != MediaKinds.None || target.Sends != MediaKinds.None,
            _ => target.After(new ConferenceEvent.Did(act.User, act.Act, target.Name, act.Sends), plan) != target,
        };
}
