using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>
/// Decides whether a user who joins a <see cref="Conference"/> is admitted, must wait, or is rejected.
/// </summary>
internal static class JoinRules
{
    /// <summary>
    /// The number of hosts who can still join when a conference has <see cref="Conference.ParticipantsMax"/>
    /// participants.
    /// </summary>
    private const int HostsBeyondMax = 100;

    /// <summary>
    /// Returns whether a guest joins with a link that is no longer valid. A guest who is present may keep using a
    /// revoked link.
    /// </summary>
    public static bool HasRevokedLink(Conference conference, JoinCommand join) =>
        join.GuestLinkGeneration is { } generation
        && (!conference.Exists || (generation != conference.LinkGeneration && conference.JoinedSeq(join.User) == 0));

    public static RoomDecision Decide(Conference conference, JoinCommand join, long nowUnixMs)
    {
        if (!conference.Exists)
            return new CreatedEvent(join.User)
            {
                IsAttended = join.IsAttended,
                Device = join.Device,
                IsAdmin = join.IsAdmin,
            };

        var participant = conference.GetOrBlank(join.User);
        if (participant.Status == ParticipantStatus.Here)
            return Rejoin(conference, join, participant);
        if (participant.Status == ParticipantStatus.Removed && !join.IsAdmin)
            return RoomRefusal.Removed;

        var plan = conference.Plan;
        var isGuest = join.GuestLinkGeneration is not null;
        var hasHostRights = conference.HasHostRights(join);
        var needsAdmission =
            (participant.Status is ParticipantStatus.None or ParticipantStatus.Waiting && !hasHostRights)
            || (isGuest && !participant.IsGuest);
        var isOpen =
            conference.IsStarted || plan.Starts is not { } starts || nowUnixMs >= starts.ToUnixTimeMilliseconds();
        if (needsAdmission && conference.IsLocked)
            return RoomRefusal.Locked;
        if (needsAdmission && (plan.HasLobby || isGuest || !isOpen))
            return Wait(conference, participant, isGuest) with { Starts = isOpen ? null : plan.Starts };

        var capacity = hasHostRights ? Conference.ParticipantsMax + HostsBeyondMax : plan.PeopleMax;
        if (conference.Members >= capacity)
            return RoomRefusal.RoomFull;
        return Admit(conference, join, participant);
    }

    /// <summary>
    /// Decides the join of a user who is present. A join from another device replaces the previous one; any other
    /// changes nothing.
    /// </summary>
    private static RoomDecision Rejoin(Conference conference, JoinCommand join, Participant participant)
    {
        var isOtherDevice = join.Device != 0 && participant.Device != 0 && join.Device != participant.Device;
        if (!isOtherDevice)
            return new(null, KnownSeq: participant.Since);
        return Admit(conference, join, participant) with { First = new LeftEvent(join.User) { IsReplaced = true } };
    }

    private static RoomDecision Admit(Conference conference, JoinCommand join, Participant participant)
    {
        List<RoomEvent> followUps = [];
        if (join.IsAdmin && !participant.IsHost)
            followUps.Add(new ConferenceEvent.Did("", ConferenceAct.Host, join.User, MediaKinds.None));

        // A user who is on stage is changing devices, and stays on stage.
        if (participant.IsOnStage)
            followUps.Add(new ConferenceEvent.Did("", ConferenceAct.Stage, join.User, MediaKinds.None));
        var wasMuted = participant.IsMuted || participant.RejoinsMuted;
        if (wasMuted && (join.IsAdmin || Webinar.MaySend(conference.Plan, participant)))
            followUps.Add(new ConferenceEvent.Did("", ConferenceAct.Mute, join.User, MediaKinds.None));

        var joined = new JoinedEvent(join.User)
        {
            IsAttended = join.IsAttended,
            Device = join.Device,
            IsAdmin = join.IsAdmin,
        };
        return new(joined) { Then = followUps };
    }

    /// <summary>Makes the user wait for a host or for the start.</summary>
    /// <remarks>
    /// If no host is present, the user keeps waiting. No other participant becomes a host, because a lobby exists so
    /// that only the hosts decide who enters.
    /// </remarks>
    private static RoomDecision Wait(Conference conference, Participant participant, bool isGuest)
    {
        var isWaiting = participant.Status == ParticipantStatus.Waiting;
        if (!isWaiting && conference.Participants.WaitingCount >= Conference.WaitingMax)
            return RoomRefusal.RoomFull;
        var waits = isWaiting ? null : new ConferenceEvent.Waits(participant.Name) { IsGuest = isGuest };
        var needsHost = conference.Plan.HasLobby || isGuest;
        return new(waits, RoomRefusal.Waiting)
        {
            IsHostAway =
                needsHost
                && !conference.Participants.All.Any(other => other is { IsHost: true, Status: ParticipantStatus.Here }),
        };
    }
}
