using ActorCluster.Chat;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>A conference: who is in it, who waits, who may do what. Knows no engine, no clock and no store.</summary>
/// <remarks>Not thread-safe. A name serves one meeting after another, and nobody reads the chat of an earlier one.</remarks>
internal sealed class Conference : IRoomRules
{
    /// <summary>Most people in one conference.</summary>
    public const int PeopleMax = 1_000;

    /// <summary>Most people who wait to be let in.</summary>
    public const int WaitingMax = 1_000;

    /// <summary>Most people whom it knows; then it forgets who was here longest ago.</summary>
    public const int KnownMax = 5_000;

    /// <summary>So many hosts get into the largest conference when it is full.</summary>
    private const int HostsBeyondMax = 100;

    private readonly ConferencePeople _people = new();
    private ConferencePlan _plan = new();
    private string? _madeBy;
    private bool _hasEnded;
    private bool _isPinned;
    private long _meetingFrom;
    private long _linkGeneration;
    private MediaPlace _media = MediaPlace.None;

    public int Members => _people.Here;

    public ConferencePlan Plan => _plan;

    /// <summary>For reading only.</summary>
    public ConferencePeople People => _people;

    /// <summary>A host has opened it.</summary>
    public bool IsStarted { get; private set; }

    /// <summary>No stranger may come in.</summary>
    public bool IsLocked { get; private set; }

    /// <summary>Where its audio and video are. With relays this is its home server, and participants may use others.</summary>
    public MediaPlace Media => _media;

    /// <summary>A participant uses another media server than its home server.</summary>
    public bool IsSpread => _people.Servers.Any(life => life != _media.Life);

    /// <summary>Until a host schedules it again.</summary>
    public bool HasEnded => _hasEnded;

    /// <summary>Its hosts want no move that can wait.</summary>
    public bool IsPinned => _isPinned;

    /// <summary>Somebody is here who may send.</summary>
    public bool WantsMedia => Members > 0 && _plan.Media != MediaKinds.None;

    /// <summary>Those who are gone once nothing is heard of them: here by a connection, or waiting.</summary>
    public IEnumerable<string> Attended =>
        _people
            .All.Where(p =>
                p is { Standing: PersonStanding.Here, IsAttended: true } or { Standing: PersonStanding.Waiting }
            )
            .Select(p => p.Name);

    /// <summary>Null for whom it does not know.</summary>
    public Person? Find(string user) => _people.Find(user);

    /// <summary>The same, with a stranger in place of null.</summary>
    public Person Of(string user) => _people.Find(user) ?? new Person(user);

    public bool Leads(RoomCommand command) => _madeBy is not null && (command.IsAdmin || Of(command.User).IsHost);

    /// <inheritdoc cref="ConferenceState.ServerOf" />
    public MediaPlace? ServerOf(string user) => _media.For(Find(user));

    /// <summary>Whether it needs a room on the media server of that node incarnation.</summary>
    public bool Uses(long life) => life == _media.Life || _people.Servers.Contains(life);

    public long JoinedSeq(string user) => Of(user) is { Standing: PersonStanding.Here } person ? person.Since : 0;

    /// <remarks>Snapshots of 54aa57a do not record admissions; behind a lobby the join stands in for them.</remarks>
    public long ReadsFrom(string user) =>
        Math.Max(
            _meetingFrom,
            Of(user) switch
            {
                { ReadsFrom: > 0 } admitted => admitted.ReadsFrom,
                var person => _plan.HasLobby && user != _madeBy ? Math.Max(1, person.Since) : 1,
            }
        );

    public bool ReadsAfterEnd(string user) => _hasEnded && Of(user).ReadsAfterEnd;

    public RoomDecision Decide(RoomCommand command, long nowUnixMs) =>
        Webinar.Mark(DecideUnmarked(command, nowUnixMs), _plan, Of);

    private RoomDecision DecideUnmarked(RoomCommand command, long nowUnixMs) =>
        command switch
        {
            ConferenceCommand.Schedule again
                when _madeBy is not null && !(again.MayReopen && _hasEnded && Leads(again)) => Refuse(
                RoomRefusal.RoomExists
            ),
            ConferenceCommand.Schedule schedule => new(new ConferenceEvent.Scheduled(schedule.User, schedule.Plan)),
            CreateCommand when _madeBy is not null => Refuse(RoomRefusal.RoomExists),
            CreateCommand create => new(
                new CreatedEvent(create.User)
                {
                    IsAttended = create.IsAttended,
                    Device = create.Device,
                    IsAdmin = create.IsAdmin,
                }
            ),
            LeaveCommand when Of(command.User).IsInvited && !_hasEnded => new(new LeftEvent(command.User)), // The user declines.
            LeaveCommand or ConferenceCommand.Lose => new(
                Of(command.User).Standing is PersonStanding.Here or PersonStanding.Waiting
                    ? new LeftEvent(command.User)
                    : null
            ),
            ConferenceCommand.Place { Media: var place }
                when _madeBy is null || place == _media || (place.Life != 0 && place.Life == _media.Life) => default,
            ConferenceCommand.Place place => new(new ConferenceEvent.Placed(place.Media)),
            ConferenceCommand.Assign assign => Assign(assign),
            DeleteCommand delete => Delete(delete),
            EraseCommand erase => RoomDecision.Of([.. Erase(erase)]),
            JoinCommand { GuestLink: { } link } guest
                when _madeBy is null || (link != _linkGeneration && JoinedSeq(guest.User) == 0) => Refuse(
                RoomRefusal.LinkRevoked
            ),
            _ when _hasEnded => Refuse(RoomRefusal.Ended),
            ConferenceCommand.Reschedule moved when !Leads(moved) => Refuse(
                JoinedSeq(moved.User) > 0 ? RoomRefusal.NotHost : RoomRefusal.NotInRoom
            ),
            ConferenceCommand.Reschedule moved => new(
                moved.Starts == _plan.Starts
                    ? null
                    : new ConferenceEvent.Scheduled(moved.User, _plan with { Starts = moved.Starts })
            ),
            JoinCommand join => Join(join, nowUnixMs),
            SayCommand { Text.Length: > ChatRoom.TextCharactersMax } => Refuse(RoomRefusal.TextTooLong),
            SayCommand say => (say.IsSystem ? _madeBy is not null : JoinedSeq(say.User) > 0)
                ? new(say.ToEvent())
                : Refuse(RoomRefusal.NotInRoom),
            ConferenceCommand.Do act => ConferenceActs.Decide(this, act),
            _ => throw new System.Diagnostics.UnreachableException($"No rule for {command}."),
        };

    public IReadOnlyList<MemberChange> Apply(RoomEvent happened, long seq)
    {
        var isMove = happened is ConferenceEvent.Scheduled && _madeBy is not null && !_hasEnded;
        var listed = happened is ConferenceEvent.Did { Act: ConferenceAct.End } ? _people.Listed() : null;
        if (isMove)
            _plan = ((ConferenceEvent.Scheduled)happened).Plan;
        else
            TakeIn(happened, seq);
        return happened switch
        {
            ConferenceEvent.Scheduled => isMove ? [] : [.. _people.All.Select(person => Listed(person.Name))],
            ConferenceEvent.Did { Act: ConferenceAct.Invite } did => [new MemberChange(did.Whom, 0)],
            ConferenceEvent.Did { Act: ConferenceAct.End } => [MemberChange.Gone("") with { Affected = listed }],
            ConferenceEvent.Did { Act: ConferenceAct.Remove or ConferenceAct.Host or ConferenceAct.Unhost } did
                when !_hasEnded => [Listed(did.Whom)],
            ErasedEvent { UpTo: 0 } => [MemberChange.Gone(happened.User)],
            CreatedEvent or JoinedEvent => [Listed(happened.User)],
            LeftEvent when !_hasEnded => [Listed(happened.User)],
            _ => [],
        };
    }

    /// <summary>Whoever is in it or hosts it finds it among his own.</summary>
    private MemberChange Listed(string user) =>
        Of(user) is var person && (person.Standing == PersonStanding.Here || person.IsHost)
            ? new MemberChange(user, person.Since, person.IsHost ? RoomRole.Owner : RoomRole.Member)
            : MemberChange.Gone(user);

    private void TakeIn(RoomEvent happened, long seq)
    {
        switch (happened)
        {
            case ConferenceEvent.Scheduled(var user, var plan):
                if (_hasEnded)
                    Reopen(seq);
                (_madeBy, _plan) = (user, plan);
                _people.Set(new Person(user, PersonStanding.Welcome, seq, IsHost: true));
                break;
            case CreatedEvent created:
                _madeBy = created.User;
                _people.Set(
                    new Person(created.User, PersonStanding.Here, seq, IsHost: true, IsAttended: created.IsAttended)
                    {
                        Device = created.Device,
                        IsAdmin = created.IsAdmin,
                    }
                );
                break;
            case JoinedEvent joined:
                var arrived = LetIn(Of(joined.User), seq).As(PersonStanding.Here, seq);
                _people.Set(
                    arrived with
                    {
                        IsAttended = joined.IsAttended,
                        Device = joined.Device,
                        IsAdmin = joined.IsAdmin,
                    }
                );
                break;
            case ConferenceEvent.Waits waits:
                _people.Set(Of(waits.User).As(PersonStanding.Waiting, seq) with { IsGuest = waits.IsGuest });
                break;
            case LeftEvent(var user) when Of(user) is { Standing: PersonStanding.Waiting, IsHost: false }:
                _people.Forget(user);
                break;
            case LeftEvent left:
                _people.Set(
                    Of(left.User)
                        .As(
                            Of(left.User).IsGuest && !left.IsReplaced ? PersonStanding.None : PersonStanding.Welcome,
                            seq
                        )
                );
                if (Members == 0 && !left.IsReplaced)
                    ForgetAdmittedGuests();
                break;
            case ConferenceEvent.Did did:
                Apply(did, seq);
                break;
            case ErasedEvent erased:
                Forget(erased);
                break;
            case ConferenceEvent.Placed(var media):
                _media = media;
                foreach (var person in _people.All.Where(p => p.Server is not null).ToList())
                    _people.Set(person with { Server = null });
                break;
            case ConferenceEvent.Assigned("", _, var home):
                _media = home;
                break;
            case ConferenceEvent.Assigned(var user, var zone, var server):
                _people.Set(Of(user) with { Zone = zone, Server = server });
                break;
            default:
                break; // A message changes nobody's standing.
        }
    }

    IRoomState? IRoomRules.StateFor(string user) => StateFor(user);

    /// <inheritdoc cref="IRoomRules.StateFor(string)" />
    public ConferenceState? StateFor(string user) => MayKnow(user) ? State(_people.All) : null;

    public IRoomState? StateFor(string user, StatePart part)
    {
        if (!MayKnow(user))
            return null;
        if (part.IsOwn)
            return State(Find(user) is { } own ? [own] : []);
        var shown = _people
            .All.Where(person =>
                person is { IsHost: true } or { Standing: PersonStanding.Here or PersonStanding.Waiting }
            )
            .Where(person => user.Length == 0 || person.Name == user || Webinar.IsListed(_plan, person));
        if (part.After is not { } after)
            return State(shown);
        var (page, next) = ConferenceState.PageOf(shown, after);
        return State(page) with { Next = next };
    }

    public RoomSnapshot Save(IReadOnlyList<ClientCommands> clients) =>
        new(_madeBy, [], clients, _madeBy is null ? null : State(_people.All));

    public void Restore(RoomSnapshot snapshot)
    {
        if (snapshot.State is not ConferenceState state)
            return;
        (_madeBy, _plan, IsStarted, IsLocked, _hasEnded, _media) = (
            state.MadeBy,
            state.Plan,
            state.IsStarted,
            state.IsLocked,
            state.HasEnded,
            state.Media
        );
        _isPinned = state.IsPinned;
        _meetingFrom = state.MeetingFrom;
        _linkGeneration = state.LinkGeneration;
        foreach (var person in state.People)
            _people.Set(person);
    }

    private static RoomDecision Refuse(RoomRefusal why) => new(null, why);

    private bool MayKnow(string user) =>
        _madeBy is not null && (user.Length == 0 || Of(user) is { Standing: PersonStanding.Here } or { IsHost: true });

    private ConferenceState State(IEnumerable<Person> people) =>
        new(_madeBy!, _plan, IsStarted, IsLocked, _hasEnded, [.. people.OrderBy(p => p.Since)], _media)
        {
            IsPinned = _isPinned,
            MeetingFrom = _meetingFrom,
            LinkGeneration = _linkGeneration,
        };

    /// <summary>Behind a lobby, one who needed no admission reads from their first join on.</summary>
    private Person LetIn(Person person, long seq) =>
        person.Standing == PersonStanding.Waiting || (_plan.HasLobby && person.ReadsFrom == 0 && person.Name != _madeBy)
            ? person with
            {
                ReadsFrom = seq,
            }
            : person;

    /// <summary>Only the hosts carry over into the next meeting.</summary>
    private void Reopen(long seq)
    {
        var hosts = _people.All.Where(person => person.IsHost).Select(host => host.Name).ToList();
        _people.Clear();
        foreach (var host in hosts)
            _people.Set(new Person(host, PersonStanding.Welcome, seq, IsHost: true));
        _meetingFrom = seq;
        _hasEnded = IsStarted = IsLocked = _isPinned = false;
    }

    /// <summary>An admission holds for one stay, and only while somebody is there.</summary>
    private void ForgetAdmittedGuests()
    {
        foreach (
            var guest in _people
                .All.Where(person => person is { IsGuest: true, Standing: PersonStanding.Welcome })
                .ToList()
        )
            _people.Forget(guest.Name);
    }

    private RoomDecision Join(JoinCommand join, long nowUnixMs)
    {
        if (_madeBy is null)
            return new(
                new CreatedEvent(join.User)
                {
                    IsAttended = join.IsAttended,
                    Device = join.Device,
                    IsAdmin = join.IsAdmin,
                }
            );
        var person = Of(join.User);
        var isGuest = join.GuestLink is not null;
        var isStranger =
            (person.Standing is PersonStanding.None or PersonStanding.Waiting && !Leads(join))
            || (isGuest && !person.IsGuest);
        var isOpen = IsStarted || _plan.Starts is not { } starts || nowUnixMs >= starts.ToUnixTimeMilliseconds();
        return person.Standing switch
        {
            PersonStanding.Here when join.Device != 0 && person.Device != 0 && join.Device != person.Device => Admit(
                join,
                person
            ) with
            {
                First = new LeftEvent(join.User) { IsReplaced = true },
            },
            PersonStanding.Here => new(null, KnownSeq: person.Since),
            PersonStanding.Removed when !join.IsAdmin => Refuse(RoomRefusal.Removed),
            _ when isStranger && IsLocked => Refuse(RoomRefusal.Locked),
            _ when isStranger && (_plan.HasLobby || isGuest || !isOpen) => Wait(person, isGuest) with
            {
                Starts = isOpen ? null : _plan.Starts,
            },
            _ when Members >= (Leads(join) ? PeopleMax + HostsBeyondMax : _plan.PeopleMax) => Refuse(
                RoomRefusal.RoomFull
            ),
            _ => Admit(join, person),
        };
    }

    private RoomDecision Admit(JoinCommand join, Person person)
    {
        List<RoomEvent> then = [];
        if (join.IsAdmin && !person.IsHost)
            then.Add(new ConferenceEvent.Did("", ConferenceAct.Host, join.User, MediaKinds.None));
        if (person.IsOnStage)
            then.Add(new ConferenceEvent.Did("", ConferenceAct.Stage, join.User, MediaKinds.None)); // On another device.
        if ((person.IsMuted || person.ComesMuted) && (join.IsAdmin || Webinar.MaySend(_plan, person)))
            then.Add(new ConferenceEvent.Did("", ConferenceAct.Mute, join.User, MediaKinds.None));
        return new(
            new JoinedEvent(join.User)
            {
                IsAttended = join.IsAttended,
                Device = join.Device,
                IsAdmin = join.IsAdmin,
            }
        )
        {
            Then = then,
        };
    }

    /// <summary>No participant takes over from an absent host: the lobby is there to keep that choice with the hosts.</summary>
    private RoomDecision Wait(Person person, bool isGuest) =>
        person.Standing != PersonStanding.Waiting && _people.Waiting >= WaitingMax
            ? Refuse(RoomRefusal.RoomFull)
            : new(
                person.Standing == PersonStanding.Waiting
                    ? null
                    : new ConferenceEvent.Waits(person.Name) { IsGuest = isGuest },
                RoomRefusal.Waiting
            )
            {
                IsHostAway =
                    (_plan.HasLobby || isGuest)
                    && !_people.All.Any(other => other is { IsHost: true, Standing: PersonStanding.Here }),
            };

    private RoomDecision Delete(DeleteCommand delete) =>
        !Leads(delete) && JoinedSeq(delete.User) == 0 && !ReadsAfterEnd(delete.User) ? Refuse(RoomRefusal.NotInRoom)
        : delete.Original is not { IsDeleted: false } message || (!delete.IsAdmin && delete.Of < ReadsFrom(delete.User))
            ? Refuse(RoomRefusal.NoSuchMessage)
        : message.User == delete.User || Leads(delete) ? new(new DeletedEvent(delete.User, delete.Of))
        : Refuse(RoomRefusal.NotHost);

    /// <summary>What a released client knows comes as the usual events, before the one that it passes over.</summary>
    private IEnumerable<RoomEvent> Erase(EraseCommand erase)
    {
        var user = erase.User;
        var person = Of(user);
        var stays = erase.KeepsMembership(JoinedSeq(user)) || erase.Keeps(Gains.Invitation | Gains.Host);
        if (!stays && person.Standing is PersonStanding.Here or PersonStanding.Waiting)
            yield return new LeftEvent(user);
        if (person.IsHost && !erase.Keeps(Gains.Host))
        {
            var successor = _people.SuccessorOf(user, _hasEnded);
            if (successor is { IsHost: false })
                yield return new ConferenceEvent.Did("", ConferenceAct.Host, successor.Name, MediaKinds.None);
            if (successor is not null || !stays)
                yield return new ConferenceEvent.Did("", ConferenceAct.Unhost, user, MediaKinds.None);
        }

        if (!stays && (Find(user) is not null || user == _madeBy))
            yield return new ErasedEvent(user);
        if (stays && _plan.HasLobby && Find(user) is not null && ReadsFrom(user) <= erase.UpTo)
            yield return new ErasedEvent(user, erase.UpTo);
    }

    /// <summary>A removal is a ban, and stays.</summary>
    private void Forget(ErasedEvent erased)
    {
        var person = Of(erased.User);
        if (erased.User == _madeBy)
            _madeBy = "";
        if (erased.UpTo > 0)
            _people.Set(person with { ReadsFrom = erased.UpTo + 1 });
        else if (person.Standing == PersonStanding.Removed)
            _people.Set(new Person(person.Name, person.Standing, person.Since));
        else
            _people.Forget(person.Name);
    }

    /// <summary>A rejection is stored once, although its figures change with each try.</summary>
    private RoomDecision Assign(ConferenceCommand.Assign assign)
    {
        var (user, zone, server) = (assign.User, assign.Zone, assign.Server);
        if (!_media.HasRelays)
            return default;
        if (user.Length == 0)
            return server.Life == _media.Life ? null : new ConferenceEvent.Assigned("", "", server);
        var person = Of(user);
        var isKnown = person.Server?.Life == server.Life && (!person.NeedsServer || server.Reason.Length == 0);
        return person.Standing != PersonStanding.Here || isKnown
            ? null
            : new ConferenceEvent.Assigned(user, zone, server) { IsMove = person.Server is not null };
    }

    private void Apply(ConferenceEvent.Did did, long seq)
    {
        var whom = Of(did.Whom);
        switch (did.Act)
        {
            case ConferenceAct.Start:
                IsStarted = true;
                break;
            case ConferenceAct.End:
                _hasEnded = true;
                foreach (var person in _people.All.Where(p => p.Standing != PersonStanding.Removed).ToList())
                {
                    var mayRead = person.IsGuest
                        ? person.Standing == PersonStanding.Here
                        : person.Standing != PersonStanding.Waiting;
                    var after =
                        person.Standing == PersonStanding.Welcome ? person : person.As(PersonStanding.Welcome, seq);
                    _people.Set(after with { ReadsFrom = ReadsFrom(person.Name), ReadsAfterEnd = mayRead });
                }
                break;
            case ConferenceAct.Lock or ConferenceAct.Unlock:
                IsLocked = did.Act == ConferenceAct.Lock;
                break;
            case ConferenceAct.Pin or ConferenceAct.Unpin:
                _isPinned = did.Act == ConferenceAct.Pin;
                break;
            case ConferenceAct.RevokeLinks:
                _linkGeneration = seq;
                break;
            case ConferenceAct.Invite when whom.Standing == PersonStanding.Welcome:
                _people.Set(whom with { IsInvited = true });
                break;
            case ConferenceAct.Admit or ConferenceAct.Invite:
                var admitted = _plan.HasLobby || whom.IsGuest ? whom with { ReadsFrom = seq } : LetIn(whom, seq);
                _people.Set(
                    admitted.As(PersonStanding.Welcome, seq) with
                    {
                        IsInvited = did.Act == ConferenceAct.Invite,
                    }
                );
                break;
            case ConferenceAct.Remove:
                _people.Set(whom.As(PersonStanding.Removed, seq));
                break;
            default:
                _people.Set(whom.After(did, _plan));
                break;
        }
    }
}
