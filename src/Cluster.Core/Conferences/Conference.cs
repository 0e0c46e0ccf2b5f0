using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>A conference: who is in it, who waits, who may do what. Knows no engine, no clock and no store.</summary>
/// <remarks>Not thread-safe. A name is used once: who comes later must not find what others said.</remarks>
internal sealed class Conference : IRoomRules
{
    /// <summary>Most people in one conference.</summary>
    public const int PeopleMax = 1_000;

    /// <summary>Most people who wait to be let in.</summary>
    public const int WaitingMax = 1_000;

    /// <summary>Most people whom it knows; then it forgets who was here longest ago.</summary>
    public const int KnownMax = 5_000;

    private readonly Dictionary<string, Person> _people = new(StringComparer.Ordinal);
    private ConferencePlan _plan = new();
    private string? _madeBy;
    private bool _isStarted;
    private bool _isLocked;
    private bool _hasEnded;
    private bool _isPinned;
    private int _waiting;
    private MediaPlace _media = MediaPlace.None;

    public int Members { get; private set; }

    /// <summary>Where its audio and video are.</summary>
    public MediaPlace Media => _media;

    /// <summary>For good.</summary>
    public bool HasEnded => _hasEnded;

    /// <summary>Its hosts want no move that can wait.</summary>
    public bool IsPinned => _isPinned;

    /// <summary>Somebody is here who may send.</summary>
    public bool WantsMedia => Members > 0 && _plan.Media != MediaKinds.None;

    /// <summary>Its plan allows cameras.</summary>
    public bool HasCameras => _plan.Media.HasFlag(MediaKinds.Camera);

    /// <summary>How many people its plan expects, null for unknown.</summary>
    public int? Expected => _plan.Expected > 0 ? _plan.Expected : null;

    /// <summary>Those who are gone once nothing is heard of them: here by a connection, or waiting.</summary>
    public IEnumerable<string> Attended => _people.Values.Where(p => p is { Standing: PersonStanding.Here, IsAttended: true } or { Standing: PersonStanding.Waiting }).Select(p => p.Name);

    /// <summary>Null for whom it does not know.</summary>
    public Person? Find(string user) => _people.GetValueOrDefault(user);

    public long JoinedSeq(string user) => Of(user) is { Standing: PersonStanding.Here } person ? person.Since : 0;

    /// <remarks>Snapshots of 54aa57a do not record admissions; behind a lobby the join stands in for them.</remarks>
    public long ReadsFrom(string user) => Of(user) switch
    {
        { ReadsFrom: > 0 } admitted => admitted.ReadsFrom,
        var person => _plan.HasLobby && user != _madeBy ? Math.Max(1, person.Since) : 1,
    };

    public RoomDecision Decide(RoomCommand command, long nowUnixMs) => command switch
    {
        ConferenceCommand.Schedule when _madeBy is not null => Refuse(RoomRefusal.RoomExists),
        ConferenceCommand.Schedule schedule => new(new ConferenceEvent.Scheduled(schedule.User, schedule.Plan)),
        CreateCommand when _madeBy is not null => Refuse(RoomRefusal.RoomExists),
        CreateCommand create => new(new CreatedEvent(create.User) { IsAttended = create.IsAttended }),
        LeaveCommand or ConferenceCommand.Lose => new(Of(command.User).Standing is PersonStanding.Here or PersonStanding.Waiting ? new LeftEvent(command.User) : null),
        ConferenceCommand.Place place => new(_madeBy is null || place.Media == _media ? null : new ConferenceEvent.Placed(place.Media)),
        _ when _hasEnded => Refuse(RoomRefusal.Ended),
        JoinCommand join => Join(join, nowUnixMs),
        SayCommand { Text.Length: > ChatRoom.TextCharactersMax } => Refuse(RoomRefusal.TextTooLong),
        SayCommand say => (say.IsSystem ? _madeBy is not null : JoinedSeq(say.User) > 0) ? new(say.ToEvent()) : Refuse(RoomRefusal.NotInRoom),
        ConferenceCommand.Do act => Do(act),
        _ => throw new System.Diagnostics.UnreachableException($"No rule for {command}."),
    };

    public IReadOnlyList<MemberChange> Apply(RoomEvent happened, long seq)
    {
        TakeIn(happened, seq);
        return happened switch
        {
            ConferenceEvent.Did { Act: ConferenceAct.End } => [MemberChange.Gone("")],
            ConferenceEvent.Did { Act: ConferenceAct.Remove or ConferenceAct.Host or ConferenceAct.Unhost } did => [Listed(did.Whom)],
            ConferenceEvent.Scheduled or CreatedEvent or JoinedEvent => [Listed(happened.User)],
            LeftEvent when !_hasEnded => [Listed(happened.User)],
            _ => [],
        };
    }

    /// <summary>Whoever is in it or hosts it finds it among his own.</summary>
    private MemberChange Listed(string user) => Of(user) is var person && (person.Standing == PersonStanding.Here || person.IsHost) ? new MemberChange(user, person.Since, person.IsHost ? RoomRole.Owner : RoomRole.Member) : MemberChange.Gone(user);

    private void TakeIn(RoomEvent happened, long seq)
    {
        switch (happened)
        {
            case ConferenceEvent.Scheduled(var user, var plan):
                (_madeBy, _plan) = (user, plan);
                Set(new Person(user, PersonStanding.Welcome, seq, IsHost: true));
                break;
            case CreatedEvent created:
                _madeBy = created.User;
                Set(new Person(created.User, PersonStanding.Here, seq, IsHost: true, IsAttended: created.IsAttended));
                break;
            case JoinedEvent joined:
                Set(LetIn(Of(joined.User), seq).As(PersonStanding.Here, seq) with { IsAttended = joined.IsAttended });
                break;
            case ConferenceEvent.Waits(var user):
                Set(Of(user).As(PersonStanding.Waiting, seq));
                break;
            case LeftEvent(var user) when Of(user) is { Standing: PersonStanding.Waiting, IsHost: false }:
                Forget(user);
                break;
            case LeftEvent(var user):
                Set(Of(user).As(PersonStanding.Welcome, seq));
                break;
            case ConferenceEvent.Did did:
                Apply(did, seq);
                break;
            case ConferenceEvent.Placed(var media):
                _media = media;
                break;
            default:
                break; // A message changes nobody's standing.
        }
    }

    IRoomState? IRoomRules.StateFor(string user) => StateFor(user);

    /// <inheritdoc cref="IRoomRules.StateFor" />
    public ConferenceState? StateFor(string user) => _madeBy is null || (user.Length > 0 && Of(user) is not ({ Standing: PersonStanding.Here } or { IsHost: true })) ? null : State();

    public RoomSnapshot Save(IReadOnlyList<ClientCommands> clients) => new(_madeBy, [], clients, _madeBy is null ? null : State());

    public void Restore(RoomSnapshot snapshot)
    {
        if (snapshot.State is not ConferenceState state) return;
        (_madeBy, _plan, _isStarted, _isLocked, _hasEnded, _media) = (state.MadeBy, state.Plan, state.IsStarted, state.IsLocked, state.HasEnded, state.Media);
        _isPinned = state.IsPinned;
        foreach (var person in state.People) Set(person);
    }

    private static RoomDecision Refuse(RoomRefusal why) => new(null, why);

    private ConferenceState State() => new(_madeBy!, _plan, _isStarted, _isLocked, _hasEnded, [.. _people.Values.OrderBy(p => p.Since)], _media) { IsPinned = _isPinned };

    private Person Of(string user) => _people.GetValueOrDefault(user) ?? new Person(user);

    private static Person LetIn(Person person, long seq) => person.Standing == PersonStanding.Waiting ? person with { ReadsFrom = seq } : person;

    private RoomDecision Join(JoinCommand join, long nowUnixMs)
    {
        if (_madeBy is null) return new(new CreatedEvent(join.User) { IsAttended = join.IsAttended });
        var person = Of(join.User);
        var isStranger = person is { Standing: PersonStanding.None or PersonStanding.Waiting, IsHost: false };
        var isOpen = _isStarted || _plan.Starts is not { } starts || nowUnixMs >= starts.ToUnixTimeMilliseconds();
        return person.Standing switch
        {
            PersonStanding.Here => new(null, KnownSeq: person.Since),
            PersonStanding.Removed => Refuse(RoomRefusal.Removed),
            _ when isStranger && _isLocked => Refuse(RoomRefusal.Locked),
            PersonStanding.Waiting when isStranger && (_plan.HasLobby || !isOpen) => Refuse(RoomRefusal.Waiting),
            _ when isStranger && (_plan.HasLobby || !isOpen) => _waiting < WaitingMax ? new(new ConferenceEvent.Waits(join.User), RoomRefusal.Waiting) : Refuse(RoomRefusal.RoomFull),
            _ when Members >= _plan.PeopleMax => Refuse(RoomRefusal.RoomFull),
            _ => new(new JoinedEvent(join.User) { IsAttended = join.IsAttended }),
        };
    }

    private RoomDecision Do(ConferenceCommand.Do act)
    {
        var (who, whom) = (Of(act.User), Of(act.Whom.Length > 0 ? act.Whom : act.User));
        if (who is { Standing: not PersonStanding.Here, IsHost: false }) return Refuse(RoomRefusal.NotInRoom);
        var isHimself = whom.Name == who.Name;
        var isAllowed = act.Act switch
        {
            ConferenceAct.Mute or ConferenceAct.Unhand => isHimself || who.IsHost,
            ConferenceAct.Unmute or ConferenceAct.Hand or ConferenceAct.Send => isHimself,
            _ => who.IsHost,
        };
        if (!isAllowed) return Refuse(RoomRefusal.NotHost);
        var isHere = whom.Standing == PersonStanding.Here;
        var (refusal, isNews) = act.Act switch
        {
            ConferenceAct.Start => (RoomRefusal.None, !_isStarted),
            ConferenceAct.End => (RoomRefusal.None, true),
            ConferenceAct.Lock => (RoomRefusal.None, !_isLocked),
            ConferenceAct.Unlock => (RoomRefusal.None, _isLocked),
            ConferenceAct.Pin => (RoomRefusal.None, !_isPinned),
            ConferenceAct.Unpin => (RoomRefusal.None, _isPinned),
            ConferenceAct.Admit => (whom.Standing is PersonStanding.Waiting or PersonStanding.Removed ? RoomRefusal.None : RoomRefusal.NobodyThere, true),
            ConferenceAct.Remove or ConferenceAct.Unhost when whom.IsHost && _people.Values.Count(p => p.IsHost) == 1 => (RoomRefusal.LastHost, false),
            ConferenceAct.Remove => (whom.Standing is PersonStanding.None or PersonStanding.Removed ? RoomRefusal.NobodyThere : RoomRefusal.None, true),
            ConferenceAct.Host => (whom.Standing is PersonStanding.None or PersonStanding.Removed ? RoomRefusal.NobodyThere : RoomRefusal.None, !whom.IsHost),
            ConferenceAct.Unhost => (whom.Standing == PersonStanding.None ? RoomRefusal.NobodyThere : RoomRefusal.None, whom.IsHost),
            _ when !isHere => (isHimself ? RoomRefusal.NotInRoom : RoomRefusal.NobodyThere, false),
            ConferenceAct.Mute => (RoomRefusal.None, !whom.IsMuted),
            ConferenceAct.Unmute => (RoomRefusal.None, whom.IsMuted),
            ConferenceAct.Hand => (RoomRefusal.None, !whom.HasHandUp),
            ConferenceAct.Unhand => (RoomRefusal.None, whom.HasHandUp),
            // News also where it names the same as before: it may come by a new connection, which the others must ask for.
            ConferenceAct.Send => ((act.Sends & ~_plan.Media) == 0 ? RoomRefusal.None : RoomRefusal.MediaNotAllowed, act.Sends != MediaKinds.None || whom.Sends != MediaKinds.None),
            _ => throw new System.Diagnostics.UnreachableException($"No rule for {act}."),
        };
        if (refusal != RoomRefusal.None || !isNews) return new(null, refusal);
        return new(new ConferenceEvent.Did(act.User, act.Act, act.Act is ConferenceAct.Start or ConferenceAct.End or ConferenceAct.Lock or ConferenceAct.Unlock or ConferenceAct.Pin or ConferenceAct.Unpin ? "" : whom.Name, act.Sends));
    }

    private void Apply(ConferenceEvent.Did did, long seq)
    {
        var whom = Of(did.Whom);
        switch (did.Act)
        {
            case ConferenceAct.Start:
                _isStarted = true;
                break;
            case ConferenceAct.End:
                _hasEnded = true;
                foreach (var person in _people.Values.Where(p => p.Standing is PersonStanding.Here or PersonStanding.Waiting).ToList()) Set(person.As(PersonStanding.Welcome, seq));
                break;
            case ConferenceAct.Lock or ConferenceAct.Unlock:
                _isLocked = did.Act == ConferenceAct.Lock;
                break;
            case ConferenceAct.Pin or ConferenceAct.Unpin:
                _isPinned = did.Act == ConferenceAct.Pin;
                break;
            case ConferenceAct.Admit:
                Set((_plan.HasLobby ? whom with { ReadsFrom = seq } : LetIn(whom, seq)).As(PersonStanding.Welcome, seq));
                break;
            case ConferenceAct.Remove:
                Set(whom.As(PersonStanding.Removed, seq));
                break;
            case ConferenceAct.Host or ConferenceAct.Unhost:
                Set(whom with { IsHost = did.Act == ConferenceAct.Host });
                break;
            case ConferenceAct.Mute or ConferenceAct.Unmute:
                Set(whom with { IsMuted = did.Act == ConferenceAct.Mute });
                break;
            case ConferenceAct.Hand or ConferenceAct.Unhand:
                Set(whom with { HasHandUp = did.Act == ConferenceAct.Hand });
                break;
            case ConferenceAct.Send:
                Set(whom with { Sends = did.Sends });
                break;
        }
    }

    private void Set(Person person)
    {
        if (!_people.ContainsKey(person.Name) && _people.Count >= KnownMax) ForgetOne();
        Count(Of(person.Name), -1);
        _people[person.Name] = person;
        Count(person, +1);
    }

    private void Forget(string user)
    {
        Count(Of(user), -1);
        _people.Remove(user);
    }

    private void Count(Person person, int by)
    {
        if (person.Standing == PersonStanding.Here) Members += by;
        if (person.Standing == PersonStanding.Waiting) _waiting += by;
    }

    /// <summary>At most 2,000 are here or wait, so there is always one; a host is the last to be forgotten.</summary>
    private void ForgetOne() =>
        Forget(_people.Values.Where(p => p.Standing is PersonStanding.Welcome or PersonStanding.Removed).OrderBy(p => p.IsHost).ThenBy(p => p.Since).First().Name);
}
