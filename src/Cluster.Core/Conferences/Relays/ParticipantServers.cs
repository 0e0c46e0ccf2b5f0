using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>When a conference with relays asks placement about its participants, and what follows from the answer.</summary>
/// <remarks>It knows no clock or actor, and is not thread-safe. What it holds is lost when the conference moves, and is told again.</remarks>
internal sealed class ParticipantServers(string name, Conference conference)
{
    /// <summary>A new participant counts as sending for so long, until they say what they send.</summary>
    private static readonly TimeSpan s_newFor = TimeSpan.FromSeconds(10);

    /// <summary>The least time since the last request: for a participant without a server, after a change, and without one.</summary>
    private static readonly TimeSpan s_afterLoss = TimeSpan.FromMilliseconds(200),
        s_afterChange = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan s_reviewEvery = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, (string Zone, TimeSpan Since)> _newcomers = new(StringComparer.Ordinal);
    private readonly HashSet<long> _lost = [],
        _leaving = [];

    /// <summary>Servers whose relays have failed. They are not tried again in this call, because each try costs seconds of video.</summary>
    private readonly HashSet<long> _failed = [];
    private TimeSpan _askedAt = TimeSpan.MinValue / 2;
    private long _askedAtChange = -1;
    private bool _isUrgent;
    private bool _isSettled;

    public void Want(string user, string zone, TimeSpan now)
    {
        if (conference.Find(user) is not { Standing: PersonStanding.Here, Zone: null })
            return;
        _newcomers[user] = (zone, now);
        _isUrgent = true;
    }

    /// <summary>One of the two goes, and never the home server.</summary>
    public void Fail(RelayFailed failed)
    {
        if (!conference.Uses(failed.Origin) || !conference.Uses(failed.Receiver))
            return;
        _isUrgent |= _failed.Add(failed.Receiver == conference.Media.Life ? failed.Origin : failed.Receiver);
    }

    /// <summary>Returns what to tell the participants of a lost server at once. They reconnect also if they get the same one again.</summary>
    public IReadOnlyList<ConferenceCommand> Leave(MediaLeaves leaves)
    {
        if (!conference.Uses(leaves.Life))
            return [];
        (leaves.IsLost ? _lost : _leaving).Add(leaves.Life);
        _isUrgent = true;
        return leaves.IsLost
            ?
            [
                .. conference
                    .People.All.Where(p => p.Server?.Life == leaves.Life)
                    .Select(p => new ConferenceCommand.Assign(p.Name, p.Zone!, MediaPlace.None)),
            ]
            : [];
    }

    /// <summary>The call is over.</summary>
    public void Reset() => _failed.Clear();

    /// <param name="now">The time.</param>
    /// <param name="isThere">Whether a node incarnation is still a member.</param>
    public AssignmentRequest? RequestIfDue(TimeSpan now, Func<long, bool> isThere)
    {
        var people = conference.People;
        var since = now - _askedAt;
        var isDue =
            _isUrgent
            || (
                since >= s_afterLoss
                && (people.NeedingServer > 0 || !isThere(conference.Media.Life) || !people.Servers.All(isThere))
            )
            || (since >= s_afterChange && people.MediaChanges != _askedAtChange)
            || (since >= s_reviewEvery && (!_isSettled || _newcomers.Count > 0));
        if (!isDue)
            return null;

        foreach (var (user, _) in _newcomers.Where(newcomer => now - newcomer.Value.Since >= s_newFor).ToList())
            _newcomers.Remove(user);
        var attendees = people
            .All.Where(person => person.Standing == PersonStanding.Here)
            .OrderBy(person => person.Since)
            .Select(AttendeeOf);
        var request = new AssignmentRequest(name, conference.Media.Life, [.. attendees.OfType<Attendee>()])
        {
            Unusable = [.. _lost, .. _failed.Where(life => life != conference.Media.Life)],
            Leaving = [.. _leaving],
            IsPinned = conference.IsPinned,
        };
        _lost.Clear();
        _leaving.Clear();
        _askedAt = now;
        _askedAtChange = people.MediaChanges;
        _isUrgent = false;
        return request;
    }

    /// <summary>The commands that carry out an answer. Most of them change nothing.</summary>
    public IEnumerable<ConferenceCommand> Take(AssignmentRequest request, Assignment assignment)
    {
        _isSettled = assignment.IsSettled;
        if (assignment.Home is not { } home)
            return [new ConferenceCommand.Place(MediaPlace.None)];
        return
        [
            .. request.People.Select(person => new ConferenceCommand.Assign(
                person.Name,
                person.Zone,
                assignment.Servers.GetValueOrDefault(person.Name) is { } node
                    ? new MediaPlace(node.Name, node.IncarnationId, "")
                    : new MediaPlace("", 0, assignment.Rejections[person.Name])
            )),
            new ConferenceCommand.Assign(
                "",
                "",
                new MediaPlace(home.Name, home.IncarnationId, Assignment.NewHomeReason) { HasRelays = true }
            ),
        ];
    }

    /// <summary>Null for a participant who uses no audio or video.</summary>
    private Attendee? AttendeeOf(Person person)
    {
        var isNew = _newcomers.TryGetValue(person.Name, out var newcomer);
        if ((person.Zone ?? newcomer.Zone) is not { } zone)
            return null;
        var plan = conference.Plan;
        var isExpectedToSend = isNew && person.Sends == MediaKinds.None && Webinar.MaySend(plan, person);
        var sending = isExpectedToSend
            ? person with
            {
                Sends = plan.Media & (MediaKinds.Audio | MediaKinds.Camera),
            }
            : person;
        return new Attendee(person.Name, zone, sending.UseIn(plan), person.Server?.Life ?? 0);
    }
}
