namespace ActorCluster.Conferences;

/// <summary>
/// The users whom a conference knows, at most <see cref="Conference.KnownMax"/>, with running counts. Not thread-safe.
/// </summary>
internal sealed class ParticipantSet
{
    private readonly Dictionary<string, Participant> _participants = new(StringComparer.Ordinal);

    /// <summary>How many participants each media server has, by its node incarnation.</summary>
    private readonly Dictionary<long, int> _servers = [];

    /// <summary>The number of participants who are present.</summary>
    public int PresentCount { get; private set; }

    /// <summary>The number of users who wait to be admitted.</summary>
    public int WaitingCount { get; private set; }

    /// <summary>The number of participants for whom <see cref="Participant.NeedsServer"/> is true.</summary>
    public int NeedingServer { get; private set; }

    /// <summary>
    /// A counter that grows whenever a participant who uses media relays (and so has a <see cref="Participant.Zone"/>)
    /// gets or loses that zone, or changes what they send.
    /// </summary>
    public long MediaChanges { get; private set; }

    /// <summary>The node incarnations to which participants are assigned.</summary>
    public IReadOnlyCollection<long> Servers => _servers.Keys;

    public int CountOn(long server) => _servers.GetValueOrDefault(server);

    public IEnumerable<Participant> All => _participants.Values;

    /// <summary>Returns a user's record, or null if the conference does not know the user.</summary>
    public Participant? Find(string user) => _participants.GetValueOrDefault(user);

    /// <summary>
    /// Returns the user who takes over from a host: another host, else the earliest participant who is present, else a
    /// user who may join. A guest never does. Returns null if there is no such user.
    /// </summary>
    public Participant? SuccessorOf(string host, bool hasEnded) =>
        All
        // Ending a conference gives the status Welcome even to users who were only waiting. They must not become hosts,
        // and are recognized by not having ReadsAfterEnd.
        .Where(other => !hasEnded || other.IsHost || other.ReadsAfterEnd)
            .Where(other => other.Name != host)
            .Where(other =>
                other.IsHost || other is { IsGuest: false, Status: ParticipantStatus.Here or ParticipantStatus.Welcome }
            )
            .OrderBy(other => (!other.IsHost, other.Status != ParticipantStatus.Here, other.IsInvited, other.Since))
            .ThenBy(other => other.Name, StringComparer.Ordinal)
            .FirstOrDefault();

    /// <summary>Returns the users who have the conference in their room list.</summary>
    public List<string> UsersWithListEntry() =>
        [
            .. All.Where(participant =>
                    participant.Status == ParticipantStatus.Here || participant.IsHost || participant.IsInvited
                )
                .Select(participant => participant.Name),
        ];

    public void Set(Participant participant)
    {
        if (!_participants.ContainsKey(participant.Name) && _participants.Count >= Conference.KnownMax)
            EvictOne();
        var previous = Find(participant.Name);
        if (
            (previous?.Zone, previous?.Sends) != (participant.Zone, participant.Sends)
            && (previous?.Zone ?? participant.Zone) is not null
        )
            MediaChanges++;
        UpdateCounts(previous, -1);
        _participants[participant.Name] = participant;
        UpdateCounts(participant, +1);
    }

    public void Forget(string user)
    {
        UpdateCounts(Find(user), -1);
        _participants.Remove(user);
    }

    public void Clear()
    {
        _participants.Clear();
        _servers.Clear();
        PresentCount = WaitingCount = NeedingServer = 0;
    }

    private void UpdateCounts(Participant? participant, int delta)
    {
        if (participant?.Status == ParticipantStatus.Here)
            PresentCount += delta;
        if (participant?.Status == ParticipantStatus.Waiting)
            WaitingCount += delta;
        if (participant?.Zone is null)
            return;
        if (participant.NeedsServer)
            NeedingServer += delta;
        if (participant.Server is { IncarnationId: not 0 and var incarnationId })
        {
            _servers[incarnationId] = CountOn(incarnationId) + delta;
            if (_servers[incarnationId] == 0)
                _servers.Remove(incarnationId);
        }
    }

    /// <summary>
    /// Evicts one user who is neither present nor waiting: guests first, hosts last, and otherwise the earliest. At
    /// most 1,100 users are present (including hosts beyond the limit) and 1,000 are waiting, so a full set always has
    /// such a user.
    /// </summary>
    private void EvictOne() =>
        Forget(
            All.Where(participant => participant.Status is not (ParticipantStatus.Here or ParticipantStatus.Waiting))
                .MinBy(participant => (participant.IsHost, !participant.IsGuest, participant.Since))!
                .Name
        );
}
