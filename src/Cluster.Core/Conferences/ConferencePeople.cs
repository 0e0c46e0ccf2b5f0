namespace ActorCluster.Conferences;

/// <summary>Those whom a conference knows, bounded by <see cref="Conference.KnownMax"/>. Not thread-safe.</summary>
internal sealed class ConferencePeople
{
    private readonly Dictionary<string, Person> _people = new(StringComparer.Ordinal);

    /// <summary>How many participants each media server has, by its node incarnation.</summary>
    private readonly Dictionary<long, int> _servers = [];

    public int Here { get; private set; }

    public int Waiting { get; private set; }

    /// <summary>How many have <see cref="Person.NeedsServer"/>.</summary>
    public int NeedingServer { get; private set; }

    /// <summary>Grows whenever a participant with a zone comes, goes, or changes what they send.</summary>
    public long MediaChanges { get; private set; }

    /// <summary>The node incarnations to which participants are assigned.</summary>
    public IReadOnlyCollection<long> Servers => _servers.Keys;

    public int CountOn(long server) => _servers.GetValueOrDefault(server);

    public IEnumerable<Person> All => _people.Values;

    /// <summary>Null for whom it does not know.</summary>
    public Person? Find(string user) => _people.GetValueOrDefault(user);

    /// <summary>Who leads in place of a host: another host, else the earliest who is here, else who may come in. Never a guest.</summary>
    public Person? SuccessorOf(string host, bool hasEnded) =>
        All.Where(other => !hasEnded || other.IsHost || other.ReadsAfterEnd) // The end makes even those welcome who only waited.
            .Where(other =>
                other.Name != host
                && (
                    other.IsHost || other is { IsGuest: false, Standing: PersonStanding.Here or PersonStanding.Welcome }
                )
            )
            .OrderBy(other => (!other.IsHost, other.Standing != PersonStanding.Here, other.IsInvited, other.Since))
            .ThenBy(other => other.Name, StringComparer.Ordinal)
            .FirstOrDefault();

    /// <summary>Those who have the conference in their list of rooms.</summary>
    public List<string> Listed() =>
        [
            .. All.Where(person => person.Standing == PersonStanding.Here || person.IsHost || person.IsInvited)
                .Select(person => person.Name),
        ];

    public void Set(Person person)
    {
        if (!_people.ContainsKey(person.Name) && _people.Count >= Conference.KnownMax)
            ForgetOne();
        var former = Find(person.Name);
        if ((former?.Zone, former?.Sends) != (person.Zone, person.Sends) && (former?.Zone ?? person.Zone) is not null)
            MediaChanges++;
        Count(former, -1);
        _people[person.Name] = person;
        Count(person, +1);
    }

    public void Forget(string user)
    {
        Count(Find(user), -1);
        _people.Remove(user);
    }

    public void Clear()
    {
        _people.Clear();
        _servers.Clear();
        Here = Waiting = NeedingServer = 0;
    }

    private void Count(Person? person, int by)
    {
        if (person?.Standing == PersonStanding.Here)
            Here += by;
        if (person?.Standing == PersonStanding.Waiting)
            Waiting += by;
        if (person?.Zone is null)
            return;
        if (person.NeedsServer)
            NeedingServer += by;
        if (person.Server is { Life: not 0 and var life } && (_servers[life] = CountOn(life) + by) == 0)
            _servers.Remove(life);
    }

    /// <summary>At most 2,100 are here or wait, so there is always one. Guests go first, and a host last.</summary>
    private void ForgetOne() =>
        Forget(
            All.Where(person => person.Standing is not (PersonStanding.Here or PersonStanding.Waiting))
                .MinBy(person => (person.IsHost, !person.IsGuest, person.Since))!
                .Name
        );
}
