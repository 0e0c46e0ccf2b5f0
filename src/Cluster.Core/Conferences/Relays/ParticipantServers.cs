using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>
/// Decides when a conference with media relays asks placement to assign its participants to servers, and turns the
/// result into commands.
/// </summary>
/// <remarks>
/// It uses no clock or actor, and is not thread-safe. Its state is lost when the conference's actor moves. The other
/// nodes then report again which participants need a server and which servers have failed.
/// </remarks>
internal sealed class ParticipantServers(string name, Conference conference)
{
    /// <summary>
    /// How long a new participant is assumed to send audio and video, unless they report what they send.
    /// </summary>
    private static readonly TimeSpan s_newcomerPeriod = TimeSpan.FromSeconds(10);

    /// <summary>The minimum time between requests while a participant lacks a server, or a server is gone.</summary>
    private static readonly TimeSpan s_intervalAfterLoss = TimeSpan.FromMilliseconds(200);

    /// <summary>The minimum time between requests after the participants or their media have changed.</summary>
    private static readonly TimeSpan s_intervalAfterChange = TimeSpan.FromSeconds(1);

    /// <summary>The time between requests while nothing changes but the assignment might still improve.</summary>
    private static readonly TimeSpan s_reviewEvery = TimeSpan.FromSeconds(10);

    /// <summary>The participants who have recently asked for a server, with their zone and the time.</summary>
    private readonly Dictionary<string, (string Zone, TimeSpan Since)> _newcomers = new(StringComparer.Ordinal);

    /// <summary>The servers (node incarnations) reported as lost since the last request.</summary>
    private readonly HashSet<long> _lost = [];

    /// <summary>The servers that the conference was asked to leave since the last request.</summary>
    private readonly HashSet<long> _leaving = [];

    /// <summary>
    /// The servers whose relays have failed. They are not tried again until <see cref="Reset"/>, because each attempt
    /// costs seconds of video.
    /// </summary>
    private readonly HashSet<long> _failed = [];

    /// <summary>The time of the last request. It starts far in the past.</summary>
    private TimeSpan _requestedAt = TimeSpan.MinValue / 2;

    /// <summary><see cref="ParticipantSet.MediaChanges"/> at the last request; -1 before the first.</summary>
    private long _changesAtLastRequest = -1;

    /// <summary>Whether the next request is due at once, regardless of the intervals above.</summary>
    private bool _isUrgent;

    /// <summary><see cref="Assignment.IsSettled"/> of the last assignment.</summary>
    private bool _isSettled;

    /// <summary>Records that a participant has begun to use audio or video, and needs a server.</summary>
    public void AddNewcomer(string user, string zone, TimeSpan now)
    {
        if (conference.Find(user) is not { Status: ParticipantStatus.Here, Zone: null })
            return;
        _newcomers[user] = (zone, now);
        _isUrgent = true;
    }

    /// <summary>
    /// Stops using one of the two servers between which relays have failed: the receiving one, or the sending one if
    /// the receiver is the conference's home server.
    /// </summary>
    public void OnRelayFailed(RelayFailed failed)
    {
        if (!conference.Uses(failed.Origin) || !conference.Uses(failed.Receiver))
            return;
        _isUrgent |= _failed.Add(failed.Receiver == conference.Media.IncarnationId ? failed.Origin : failed.Receiver);
    }

    /// <summary>
    /// Records that a server is lost or draining. For a lost server, returns the commands that unassign its
    /// participants at once, so that they reconnect even if they get the same server again.
    /// </summary>
    public IReadOnlyList<ConferenceCommand> OnEvicted(MediaRoomEvicted eviction)
    {
        if (!conference.Uses(eviction.IncarnationId))
            return [];
        (eviction.IsLost ? _lost : _leaving).Add(eviction.IncarnationId);
        _isUrgent = true;
        if (!eviction.IsLost)
            return [];
        var stranded = conference.Participants.All.Where(participant =>
            participant.Server?.IncarnationId == eviction.IncarnationId
        );
        return
        [
            .. stranded.Select(participant => new ConferenceCommand.Assign(
                participant.Name,
                participant.Zone!,
                MediaPlace.None
            )),
        ];
    }

    /// <summary>Forgets the failed servers, once the conference has released its media.</summary>
    public void Reset() => _failed.Clear();

    /// <summary>Returns the request to send to placement now, or null if none is due.</summary>
    /// <param name="now">The current monotonic time.</param>
    /// <param name="isMember">Whether a node incarnation is still a member.</param>
    public AssignmentRequest? RequestIfDue(TimeSpan now, Func<long, bool> isMember)
    {
        var participants = conference.Participants;
        var elapsed = now - _requestedAt;
        var isDue =
            _isUrgent
            || (elapsed >= s_intervalAfterLoss && LacksServer())
            || (elapsed >= s_intervalAfterChange && participants.MediaChanges != _changesAtLastRequest)
            || (elapsed >= s_reviewEvery && (!_isSettled || _newcomers.Count > 0));
        if (!isDue)
            return null;

        foreach (var (user, _) in _newcomers.Where(newcomer => now - newcomer.Value.Since >= s_newcomerPeriod).ToList())
            _newcomers.Remove(user);
        var attendees = participants
            .All.Where(participant => participant.Status == ParticipantStatus.Here)
            .OrderBy(participant => participant.Since)
            .Select(AttendeeOf);
        var request = new AssignmentRequest(name, conference.Media.IncarnationId, [.. attendees.OfType<Attendee>()])
        {
            Unusable = [.. _lost, .. _failed.Where(incarnationId => incarnationId != conference.Media.IncarnationId)],
            Leaving = [.. _leaving],
            IsPinned = conference.IsPinned,
        };
        _lost.Clear();
        _leaving.Clear();
        _requestedAt = now;
        _changesAtLastRequest = participants.MediaChanges;
        _isUrgent = false;
        return request;

        bool LacksServer() =>
            participants.NeedingServer > 0
            || !isMember(conference.Media.IncarnationId)
            || !participants.Servers.All(isMember);
    }

    /// <summary>
    /// Returns the commands that apply an assignment: one for each participant, and one for the home server. A command
    /// stores no event if its server is unchanged.
    /// </summary>
    public IEnumerable<ConferenceCommand> Apply(AssignmentRequest request, Assignment assignment)
    {
        _isSettled = assignment.IsSettled;
        if (assignment.Home is not { } home)
            return [new ConferenceCommand.Place(MediaPlace.None)];
        return
        [
            .. request.Attendees.Select(participant => new ConferenceCommand.Assign(
                participant.Name,
                participant.Zone,
                assignment.Servers.GetValueOrDefault(participant.Name) is { } node
                    ? new MediaPlace(node.Name, node.IncarnationId, "")
                    : new MediaPlace("", 0, assignment.Rejections[participant.Name])
            )),
            new ConferenceCommand.Assign(
                "",
                "",
                new MediaPlace(home.Name, home.IncarnationId, Assignment.NewHomeReason) { HasRelays = true }
            ),
        ];
    }

    /// <summary>
    /// Describes a participant for placement. Returns null if the participant uses no audio or video.
    /// </summary>
    private Attendee? AttendeeOf(Participant participant)
    {
        var isNew = _newcomers.TryGetValue(participant.Name, out var newcomer);
        if ((participant.Zone ?? newcomer.Zone) is not { } zone)
            return null;
        var plan = conference.Plan;
        var isExpectedToSend = isNew && participant.Sends == MediaKinds.None && Webinar.MaySend(plan, participant);
        var sending = isExpectedToSend
            ? participant with
            {
                Sends = plan.Media & (MediaKinds.Audio | MediaKinds.Camera),
            }
            : participant;
        return new Attendee(participant.Name, zone, sending.UseIn(plan), participant.Server?.IncarnationId ?? 0);
    }
}
