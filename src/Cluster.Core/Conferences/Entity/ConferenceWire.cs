using ActorCluster.ChatRooms;
using Google.Protobuf;

[assembly: ActorCluster.ChatRooms.RoomCodec<ActorCluster.Conferences.ConferenceWire>]

namespace ActorCluster.Conferences;

/// <summary>
/// Serializes the commands, events and state of conferences as the messages of <c>conferences.proto</c>.
/// </summary>
/// <remarks>
/// Those messages are nested, as bytes, in the commands and events of <c>rooms.proto</c>, whose fields all kinds of
/// rooms share. There, <c>Off</c> is a general flag whose meaning depends on the
/// command or event, and <c>Title</c> holds the zone of an assignment.
/// </remarks>
internal sealed class ConferenceWire : IRoomCodec
{
    public void Register(RoomCodecs codecs)
    {
        // A command is registered with its number on the wire and its name, and an event with its manifest.
        codecs.Command<ConferenceCommand.Schedule>(
            4,
            "Schedule",
            schedule => new() { Plan = ToWire(schedule.Plan).ToByteString(), Off = schedule.MayReopen },
            wire => new(wire.User, From(Wire.Plan.Parser.ParseFrom(wire.Plan))) { MayReopen = wire.Off }
        );
        codecs.Command<ConferenceCommand.Reschedule>(
            21,
            "Reschedule",
            reschedule =>
                new()
                {
                    Plan = ToWire(new ConferencePlan { Starts = reschedule.Starts, HasLobby = false }).ToByteString(),
                },
            wire => new(wire.User, From(Wire.Plan.Parser.ParseFrom(wire.Plan)).Starts)
        );
        codecs.Command<ConferenceCommand.Do>(
            5,
            "Do",
            action => new() { ConferenceAction = ToWire(action.Act, action.Whom, action.Sends).ToByteString() },
            wire => ReadCommand(wire.User, Wire.ConferenceAction.Parser.ParseFrom(wire.ConferenceAction))
        );
        codecs.Event<ConferenceEvent.Scheduled>(
            "conference.scheduled.v1",
            scheduled => new() { Plan = ToWire(scheduled.Plan).ToByteString() },
            wire => new(wire.User, From(Wire.Plan.Parser.ParseFrom(wire.Plan)))
        );
        codecs.Event<ConferenceEvent.Waits>(
            "conference.waits.v1",
            waits => new() { Off = waits.IsGuest, Audience = waits.IsOfAudience },
            wire => new(wire.User) { IsGuest = wire.Off, IsOfAudience = wire.Audience }
        );
        codecs.Event<ConferenceEvent.Did>(
            "conference.did.v1",
            did => new() { ConferenceAction = ToWire(did).ToByteString() },
            wire => ReadEvent(wire.User, Wire.ConferenceAction.Parser.ParseFrom(wire.ConferenceAction))
        );
        codecs.Event<ConferenceEvent.Placed>(
            "conference.placed.v1",
            placed => new() { Place = ToWire(placed.Media).ToByteString() },
            wire => new(From(Wire.Place.Parser.ParseFrom(wire.Place)))
        );
        codecs.Event<ConferenceEvent.Assigned>(
            "conference.assigned.v1",
            assigned =>
                new()
                {
                    Place = ToWire(assigned.Server).ToByteString(),
                    Title = assigned.Zone,
                    Off = assigned.IsMove,
                    Audience = assigned.IsOfAudience,
                },
            wire =>
                new(wire.User, wire.Title, From(Wire.Place.Parser.ParseFrom(wire.Place)))
                {
                    IsMove = wire.Off,
                    IsOfAudience = wire.Audience,
                }
        );
        codecs.State(
            RoomWire.UnnamedState,
            state => ToWire(state).ToByteString(),
            bytes => From(Wire.State.Parser.ParseFrom(bytes))
        );
    }

    private static ConferenceCommand.Do ReadCommand(string user, Wire.ConferenceAction action) =>
        new(user, ActOf(action), action.Whom, (MediaKinds)action.Sends);

    private static ConferenceEvent.Did ReadEvent(string user, Wire.ConferenceAction action) =>
        new(user, ActOf(action), action.Whom, (MediaKinds)action.Sends)
        {
            IsListed = action.HasIsListed ? action.IsListed : null,
        };

    private static Wire.ConferenceAction ToWire(ConferenceEvent.Did did)
    {
        var wire = ToWire(did.Act, did.Whom, did.Sends);
        if (did.IsListed is { } isListed)
            wire.IsListed = isListed;
        return wire;
    }

    private static Wire.Plan ToWire(ConferencePlan plan)
    {
        var wire = new Wire.Plan
        {
            Expected = plan.Expected,
            Media = (int)plan.Media,
            HasLobby = plan.HasLobby,
            PeopleMax = plan.PeopleMax,
        };
        wire.IsWebinar = plan.IsWebinar;
        if (plan.Starts is { } starts)
            wire.StartsUnixMs = starts.ToUnixTimeMilliseconds();
        return wire;
    }

    private static ConferencePlan From(Wire.Plan wire) =>
        new()
        {
            Starts = wire.HasStartsUnixMs ? DateTimeOffset.FromUnixTimeMilliseconds(wire.StartsUnixMs) : null,
            Expected = wire.Expected,
            Media = (MediaKinds)wire.Media,
            HasLobby = wire.HasLobby,
            PeopleMax = wire.PeopleMax,
            IsWebinar = wire.IsWebinar,
        };

    private static Wire.ConferenceAction ToWire(ConferenceAct act, string whom, MediaKinds sends) =>
        new()
        {
            Act = (int)act,
            Whom = whom,
            Sends = (int)sends,
        };

    /// <exception cref="InvalidDataException">A later release wrote an action that this one does not know.</exception>
    private static ConferenceAct ActOf(Wire.ConferenceAction action) =>
        Enum.IsDefined((ConferenceAct)action.Act)
            ? (ConferenceAct)action.Act
            : throw new InvalidDataException($"Conference action {action.Act} is unknown; update this node.");

    private static Wire.Place ToWire(MediaPlace media) =>
        new()
        {
            Node = media.Node,
            IncarnationId = media.IncarnationId,
            Reason = media.Reason,
            HasRelays = media.HasRelays,
        };

    private static MediaPlace From(Wire.Place? wire) =>
        wire is null or { IncarnationId: 0, Reason: "" }
            ? MediaPlace.None
            : new MediaPlace(wire.Node, wire.IncarnationId, wire.Reason) { HasRelays = wire.HasRelays };

    private static Wire.State ToWire(ConferenceState state)
    {
        var wire = new Wire.State
        {
            CreatedBy = state.CreatedBy,
            Plan = ToWire(state.Plan),
            IsStarted = state.IsStarted,
            IsLocked = state.IsLocked,
            HasEnded = state.HasEnded,
            Media = ToWire(state.Media),
            IsPinned = state.IsPinned,
        };
        wire.MeetingFrom = state.MeetingFrom;
        wire.LinkGeneration = state.LinkGeneration;
        wire.Next = state.Next;
        foreach (var participant in state.Participants)
        {
            wire.Participants.Add(
                new Wire.State.Types.Participant
                {
                    Name = participant.Name,
                    Status = (int)participant.Status,
                    Since = participant.Since,
                    IsHost = participant.IsHost,
                    IsMuted = participant.IsMuted,
                    HasHandUp = participant.HasHandUp,
                    Sends = (int)participant.Sends,
                    IsAttended = participant.IsAttended,
                    ReadsFrom = participant.ReadsFrom,
                    Device = participant.Device,
                    IsAdmin = participant.IsAdmin,
                    RejoinsMuted = participant.RejoinsMuted,
                    ReadsAfterEnd = participant.ReadsAfterEnd,
                    IsGuest = participant.IsGuest,
                    IsInvited = participant.IsInvited,
                    IsOnStage = participant.IsOnStage,
                    HandSince = participant.HandSince,
                    Server = participant.Server is { } server ? ToWire(server) : null,
                }
            );
            if (participant.Zone is { } zone)
                wire.Participants[^1].Zone = zone;
        }
        return wire;
    }

    private static ConferenceState From(Wire.State wire) =>
        new(
            wire.CreatedBy,
            From(wire.Plan),
            wire.IsStarted,
            wire.IsLocked,
            wire.HasEnded,
            [.. wire.Participants.Select(From)],
            From(wire.Media)
        )
        {
            IsPinned = wire.IsPinned,
            MeetingFrom = wire.MeetingFrom,
            LinkGeneration = wire.LinkGeneration,
            Next = wire.Next,
        };

    private static Participant From(Wire.State.Types.Participant wire) =>
        new(
            wire.Name,
            (ParticipantStatus)wire.Status,
            wire.Since,
            wire.IsHost,
            wire.IsMuted,
            wire.HasHandUp,
            (MediaKinds)wire.Sends,
            wire.IsAttended
        )
        {
            ReadsFrom = wire.ReadsFrom,
            Device = wire.Device,
            IsAdmin = wire.IsAdmin,
            RejoinsMuted = wire.RejoinsMuted,
            ReadsAfterEnd = wire.ReadsAfterEnd,
            IsGuest = wire.IsGuest,
            IsInvited = wire.IsInvited,
            IsOnStage = wire.IsOnStage,
            HandSince = wire.HandSince,
            Zone = wire.HasZone ? wire.Zone : null,
            Server = wire.Server is { } server ? From(server) : null,
        };
}
