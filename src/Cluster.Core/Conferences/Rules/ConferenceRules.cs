using System.Diagnostics;
using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>
/// Decides which events a command causes in a <see cref="Conference"/>, or why it is rejected. The rules only read the
/// conference.
/// </summary>
/// <remarks>Joins are decided by <see cref="JoinRules"/>, and actions by <see cref="ConferenceActs"/>.</remarks>
internal static class ConferenceRules
{
    private static RoomDecision NoChange => default;

    public static RoomDecision Decide(Conference conference, RoomCommand command, long nowUnixMs) =>
        command switch
        {
            ConferenceCommand.Schedule schedule => DecideSchedule(conference, schedule),
            CreateCommand create => DecideCreate(conference, create),
            LeaveCommand or ConferenceCommand.DropDisconnected => DecideLeave(conference, command),
            ConferenceCommand.Place place => DecidePlace(conference, place.Media),
            ConferenceCommand.Assign assign => DecideAssign(conference, assign),
            DeleteCommand delete => DecideDelete(conference, delete),
            EraseCommand erase => RoomDecision.Of([.. ErasureEvents(conference, erase)]),
            JoinCommand join when JoinRules.HasRevokedLink(conference, join) => RoomRefusal.LinkRevoked,

            // Only the commands above still work after the end.
            _ when conference.HasEnded => RoomRefusal.Ended,
            ConferenceCommand.Reschedule reschedule => DecideReschedule(conference, reschedule),
            JoinCommand join => JoinRules.Decide(conference, join, nowUnixMs),
            SayCommand say => DecideSay(conference, say),
            ConferenceCommand.Do act => ConferenceActs.Decide(conference, act),
            _ => throw new UnreachableException($"No rule for {command}."),
        };

    private static RoomDecision DecideSchedule(Conference conference, ConferenceCommand.Schedule schedule)
    {
        var reopens = schedule.MayReopen && conference.HasEnded && conference.HasHostRights(schedule);
        if (conference.Exists && !reopens)
            return RoomRefusal.RoomExists;
        return new ConferenceEvent.Scheduled(schedule.User, schedule.Plan);
    }

    private static RoomDecision DecideCreate(Conference conference, CreateCommand create)
    {
        if (conference.Exists)
            return RoomRefusal.RoomExists;
        return new CreatedEvent(create.User)
        {
            IsAttended = create.IsAttended,
            Device = create.Device,
            IsAdmin = create.IsAdmin,
        };
    }

    private static RoomDecision DecideLeave(Conference conference, RoomCommand command)
    {
        var participant = conference.GetOrBlank(command.User);
        var declinesInvitation = command is LeaveCommand && participant.IsInvited && !conference.HasEnded;
        if (declinesInvitation || participant.Status is ParticipantStatus.Here or ParticipantStatus.Waiting)
            return new LeftEvent(command.User);
        return NoChange;
    }

    private static RoomDecision DecidePlace(Conference conference, MediaPlace place)
    {
        var isSameServer = place.IncarnationId != 0 && place.IncarnationId == conference.Media.IncarnationId;
        if (!conference.Exists || place == conference.Media || isSameServer)
            return NoChange;
        return new ConferenceEvent.Placed(place);
    }

    private static RoomDecision DecideAssign(Conference conference, ConferenceCommand.Assign assign)
    {
        var server = assign.Server;
        if (!conference.Media.HasRelays)
            return NoChange;

        // An assignment without a user sets the conference's home server.
        if (assign.User.Length == 0)
            return server.IncarnationId == conference.Media.IncarnationId
                ? NoChange
                : new ConferenceEvent.Assigned("", "", server);

        // An assignment to no server that has a reason is a rejection. Store only the first rejection of a participant,
        // although the load numbers in its reason change with each attempt.
        var participant = conference.GetOrBlank(assign.User);
        var isFirstRejection = participant.NeedsServer && server.Reason.Length > 0;
        var isUnchanged = participant.Server?.IncarnationId == server.IncarnationId && !isFirstRejection;
        if (participant.Status != ParticipantStatus.Here || isUnchanged)
            return NoChange;
        return new ConferenceEvent.Assigned(assign.User, assign.Zone, server)
        {
            IsMove = participant.Server is not null,
        };
    }

    private static RoomDecision DecideDelete(Conference conference, DeleteCommand delete)
    {
        var hasHostRights = conference.HasHostRights(delete);
        if (!hasHostRights && conference.JoinedSeq(delete.User) == 0 && !conference.ReadsAfterEnd(delete.User))
            return RoomRefusal.NotInRoom;
        if (delete.Original is not { IsDeleted: false } message)
            return RoomRefusal.NoSuchMessage;
        if (!delete.IsAdmin && delete.MessageSeq < conference.ReadsFrom(delete.User))
            return RoomRefusal.NoSuchMessage;
        if (message.User != delete.User && !hasHostRights)
            return RoomRefusal.NotHost;
        return new DeletedEvent(delete.User, delete.MessageSeq);
    }

    private static RoomDecision DecideReschedule(Conference conference, ConferenceCommand.Reschedule reschedule)
    {
        if (!conference.HasHostRights(reschedule))
            return conference.JoinedSeq(reschedule.User) > 0 ? RoomRefusal.NotHost : RoomRefusal.NotInRoom;
        if (reschedule.Starts == conference.Plan.Starts)
            return NoChange;
        return new ConferenceEvent.Scheduled(reschedule.User, conference.Plan with { Starts = reschedule.Starts });
    }

    private static RoomDecision DecideSay(Conference conference, SayCommand say)
    {
        if (say is { Text.Length: > ChatRoom.TextCharactersMax })
            return RoomRefusal.TextTooLong;
        var mayPost = say.IsSystem ? conference.Exists : conference.JoinedSeq(say.User) > 0;
        if (!mayPost)
            return RoomRefusal.NotInRoom;
        return say.ToEvent();
    }

    /// <summary>Returns the events that erase a user.</summary>
    /// <remarks>
    /// The application may since have given the user's id to a new user, the id's <i>next owner</i>, who keeps the
    /// rights that they have gained. The erased user's leave and any change of hosts are stored first, as ordinary
    /// events, so that clients and handlers need no rules of their own for the <see cref="ErasedEvent"/>.
    /// </remarks>
    private static IEnumerable<RoomEvent> ErasureEvents(Conference conference, EraseCommand erase)
    {
        var user = erase.User;
        var participant = conference.GetOrBlank(user);
        var hasNextOwner =
            erase.KeepsMembership(conference.JoinedSeq(user))
            || erase.Keeps(GainedRights.Invitation | GainedRights.Host);
        if (!hasNextOwner && participant.Status is ParticipantStatus.Here or ParticipantStatus.Waiting)
            yield return new LeftEvent(user);
        if (participant.IsHost && !erase.Keeps(GainedRights.Host))
        {
            var successor = conference.Participants.SuccessorOf(user, conference.HasEnded);
            if (successor is { IsHost: false })
                yield return new ConferenceEvent.Did("", ConferenceAct.Host, successor.Name, MediaKinds.None);
            if (successor is not null || !hasNextOwner)
                yield return new ConferenceEvent.Did("", ConferenceAct.Unhost, user, MediaKinds.None);
        }

        var isKnown = conference.Find(user) is not null;
        if (!hasNextOwner && (isKnown || conference.IsCreator(user)))
            yield return new ErasedEvent(user);
        if (hasNextOwner && conference.Plan.HasLobby && isKnown && conference.ReadsFrom(user) <= erase.UpTo)
            yield return new ErasedEvent(user, erase.UpTo);
    }
}
