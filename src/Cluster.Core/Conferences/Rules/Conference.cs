using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Conferences;

/// <summary>
/// The state of one conference, and how events change it. <see cref="ConferenceRules"/> decides which events a command
/// causes. It uses no actor, clock or database.
/// </summary>
/// <remarks>
/// Not thread-safe. A conference that has ended can be scheduled again, which begins a new <i>meeting</i> under the
/// same name. No user can read the chat of an earlier meeting.
/// </remarks>
internal sealed class Conference : IRoomRules
{
    /// <summary>
    /// The maximum number of participants who are present. <see cref="JoinRules"/> lets some hosts in beyond it.
    /// </summary>
    public const int ParticipantsMax = 1_000;

    /// <summary>The maximum number of users who wait to be admitted.</summary>
    public const int WaitingMax = 1_000;

    /// <summary>
    /// The maximum number of users whom a conference remembers. Beyond it, <see cref="ParticipantSet"/> forgets a user
    /// who is absent.
    /// </summary>
    public const int KnownMax = 5_000;

    private readonly ParticipantSet _participants = new();

    /// <summary>A conference that a join has created has no lobby, because it has no plan of its own.</summary>
    private ConferencePlan _plan = new() { HasLobby = false };
    private string? _createdBy;
    private bool _hasEnded;
    private bool _isPinned;
    private long _meetingFrom;
    private long _linkGeneration;
    private MediaPlace _media = MediaPlace.None;

    public int Members => _participants.PresentCount;

    public ConferencePlan Plan => _plan;

    /// <summary>The users whom the conference knows. Other classes must only read them.</summary>
    public ParticipantSet Participants => _participants;

    /// <summary>Whether the conference has been created.</summary>
    public bool Exists => _createdBy is not null;

    /// <inheritdoc cref="ConferenceState.LinkGeneration" />
    public long LinkGeneration => _linkGeneration;

    /// <summary>Whether a host has opened the conference.</summary>
    public bool IsStarted { get; private set; }

    /// <summary>Whether users who were not admitted before are kept out.</summary>
    public bool IsLocked { get; private set; }

    /// <summary>
    /// The conference's media server. With media relays this is its home server, and participants may use others.
    /// </summary>
    public MediaPlace Media => _media;

    /// <summary>Whether any participant uses a media server other than the home server.</summary>
    public bool IsSpread => _participants.Servers.Any(incarnationId => incarnationId != _media.IncarnationId);

    /// <summary>Whether the conference has ended. A host may schedule it again.</summary>
    public bool HasEnded => _hasEnded;

    /// <summary>Whether a host has asked that the media room not be moved unless it must be.</summary>
    public bool IsPinned => _isPinned;

    /// <summary>
    /// Whether the conference needs a media server: a participant is present, and the plan allows media.
    /// </summary>
    public bool WantsMedia => Members > 0 && _plan.Media != MediaKinds.None;

    /// <summary>
    /// The users who are dropped when <see cref="Attendance"/> finds no sign of them for a while: the participants who
    /// joined over a connection, and the users who wait to be admitted.
    /// </summary>
    public IEnumerable<string> UsersToMonitor =>
        _participants
            .All.Where(p =>
                p is { Status: ParticipantStatus.Here, IsAttended: true } or { Status: ParticipantStatus.Waiting }
            )
            .Select(p => p.Name);

    /// <summary>Returns a user's record, or null if the conference does not know the user.</summary>
    public Participant? Find(string user) => _participants.Find(user);

    /// <summary>Returns a user's record, or a blank record if the conference does not know the user.</summary>
    public Participant GetOrBlank(string user) => _participants.Find(user) ?? new Participant(user);

    public bool IsCreator(string user) => user == _createdBy;

    /// <summary>Returns whether the conference exists and the command's user is a host or an administrator.</summary>
    public bool HasHostRights(RoomCommand command) =>
        _createdBy is not null && (command.IsAdmin || GetOrBlank(command.User).IsHost);

    /// <inheritdoc cref="ConferenceState.ServerOf" />
    public MediaPlace? ServerOf(string user) => _media.For(Find(user));

    /// <summary>Returns whether the conference needs a room on the media server of a node incarnation.</summary>
    public bool Uses(long incarnationId) =>
        incarnationId == _media.IncarnationId || _participants.Servers.Contains(incarnationId);

    public long JoinedSeq(string user) =>
        GetOrBlank(user) is { Status: ParticipantStatus.Here } participant ? participant.Since : 0;

    /// <summary>Returns the sequence number of the first event that a user may read.</summary>
    /// <remarks>
    /// Normally that is the event that admitted the user. A stored snapshot may lack admissions. If
    /// none is recorded and the conference has a lobby, the event of the user's current status, such as their join, is
    /// used instead.
    /// </remarks>
    public long ReadsFrom(string user) =>
        Math.Max(
            _meetingFrom,
            GetOrBlank(user) switch
            {
                { ReadsFrom: > 0 } admitted => admitted.ReadsFrom,
                var participant => _plan.HasLobby && user != _createdBy ? Math.Max(1, participant.Since) : 1,
            }
        );

    public bool ReadsAfterEnd(string user) => _hasEnded && GetOrBlank(user).ReadsAfterEnd;

    public RoomDecision Decide(RoomCommand command, long nowUnixMs) =>
        Webinar.AnnotateVisibility(ConferenceRules.Decide(this, command, nowUnixMs), _plan, GetOrBlank);

    /// <summary>Applies an event, and returns how it changes users' room lists.</summary>
    public IReadOnlyList<MemberChange> Apply(RoomEvent roomEvent, long seq)
    {
        var isReschedule = roomEvent is ConferenceEvent.Scheduled && _createdBy is not null && !_hasEnded;
        var affectedUsers = roomEvent is ConferenceEvent.Did { Act: ConferenceAct.End }
            ? _participants.UsersWithListEntry()
            : null;
        if (isReschedule)
            _plan = ((ConferenceEvent.Scheduled)roomEvent).Plan;
        else
            UpdateState(roomEvent, seq);
        return roomEvent switch
        {
            ConferenceEvent.Scheduled => isReschedule
                ? []
                : [.. _participants.All.Select(participant => ListEntryOf(participant.Name))],
            ConferenceEvent.Did { Act: ConferenceAct.Invite } did => [new MemberChange(did.Whom, 0)],
            ConferenceEvent.Did { Act: ConferenceAct.End } => [MemberChange.Gone("") with { Affected = affectedUsers }],
            ConferenceEvent.Did { Act: ConferenceAct.Remove or ConferenceAct.Host or ConferenceAct.Unhost } did
                when !_hasEnded => [ListEntryOf(did.Whom)],
            ErasedEvent { UpTo: 0 } => [MemberChange.Gone(roomEvent.User)],
            CreatedEvent or JoinedEvent => [ListEntryOf(roomEvent.User)],
            LeftEvent when !_hasEnded => [ListEntryOf(roomEvent.User)],
            _ => [],
        };
    }

    /// <summary>
    /// Returns the conference's entry in a user's room list. The conference is listed while the user is present or a
    /// host.
    /// </summary>
    private MemberChange ListEntryOf(string user) =>
        GetOrBlank(user) is var participant && (participant.Status == ParticipantStatus.Here || participant.IsHost)
            ? new MemberChange(user, participant.Since, participant.IsHost ? RoomRole.Owner : RoomRole.Member)
            : MemberChange.Gone(user);

    private void UpdateState(RoomEvent roomEvent, long seq)
    {
        switch (roomEvent)
        {
            case ConferenceEvent.Scheduled(var user, var plan):
                if (_hasEnded)
                    Reopen(seq);
                _createdBy = user;
                _plan = plan;
                _participants.Set(new Participant(user, ParticipantStatus.Welcome, seq, IsHost: true));
                break;
            case CreatedEvent created:
                _createdBy = created.User;
                _participants.Set(
                    new Participant(
                        created.User,
                        ParticipantStatus.Here,
                        seq,
                        IsHost: true,
                        IsAttended: created.IsAttended
                    )
                    {
                        Device = created.Device,
                        IsAdmin = created.IsAdmin,
                    }
                );
                break;
            case JoinedEvent joined:
                var arrived = WithReadStart(GetOrBlank(joined.User), seq).WithStatus(ParticipantStatus.Here, seq);
                _participants.Set(
                    arrived with
                    {
                        IsAttended = joined.IsAttended,
                        Device = joined.Device,
                        IsAdmin = joined.IsAdmin,
                    }
                );
                break;
            case ConferenceEvent.Waits waits:
                _participants.Set(
                    GetOrBlank(waits.User).WithStatus(ParticipantStatus.Waiting, seq) with
                    {
                        IsGuest = waits.IsGuest,
                    }
                );
                break;
            case LeftEvent(var user) when GetOrBlank(user) is { Status: ParticipantStatus.Waiting, IsHost: false }:
                _participants.Forget(user);
                break;
            case LeftEvent left:
                var leaver = GetOrBlank(left.User);
                var needsNewAdmission = leaver.IsGuest && !left.IsReplaced;
                _participants.Set(
                    leaver.WithStatus(needsNewAdmission ? ParticipantStatus.None : ParticipantStatus.Welcome, seq)
                );
                if (Members == 0 && !left.IsReplaced)
                    ForgetAdmittedGuests();
                break;
            case ConferenceEvent.Did did:
                ApplyAction(did, seq);
                break;
            case ErasedEvent erased:
                ApplyErasure(erased);
                break;
            case ConferenceEvent.Placed(var media):
                _media = media;
                foreach (var participant in _participants.All.Where(p => p.Server is not null).ToList())
                    _participants.Set(participant with { Server = null });
                break;
            case ConferenceEvent.Assigned("", _, var home):
                _media = home;
                break;
            case ConferenceEvent.Assigned(var user, var zone, var server):
                _participants.Set(GetOrBlank(user) with { Zone = zone, Server = server });
                break;
            default:
                break; // Messages and their deletion change no state here.
        }
    }

    IRoomState? IRoomRules.StateFor(string user) => StateFor(user);

    /// <inheritdoc cref="IRoomRules.StateFor(string)" />
    public ConferenceState? StateFor(string user) => MaySeeState(user) ? ToState(_participants.All) : null;

    public IRoomState? StateFor(string user, StatePart part)
    {
        if (!MaySeeState(user))
            return null;
        if (part.IsOwn)
            return ToState(Find(user) is { } own ? [own] : []);
        var shown = _participants
            .All.Where(participant =>
                participant is { IsHost: true } or { Status: ParticipantStatus.Here or ParticipantStatus.Waiting }
            )
            .Where(participant => user.Length == 0 || participant.Name == user || Webinar.IsListed(_plan, participant));
        if (part.After is not { } after)
            return ToState(shown);
        var (page, next) = ConferenceState.PageOf(shown, after);
        return ToState(page) with { Next = next };
    }

    public RoomSnapshot Save(IReadOnlyList<ClientCommands> clients) =>
        new(_createdBy, [], clients, _createdBy is null ? null : ToState(_participants.All));

    public void Restore(RoomSnapshot snapshot)
    {
        if (snapshot.State is not ConferenceState state)
            return;
        _createdBy = state.CreatedBy;
        _plan = state.Plan;
        IsStarted = state.IsStarted;
        IsLocked = state.IsLocked;
        _hasEnded = state.HasEnded;
        _media = state.Media;
        _isPinned = state.IsPinned;
        _meetingFrom = state.MeetingFrom;
        _linkGeneration = state.LinkGeneration;
        foreach (var participant in state.Participants)
            _participants.Set(participant);
    }

    /// <summary>Returns whether a user may see the state. The empty name is the application itself.</summary>
    private bool MaySeeState(string user) =>
        _createdBy is not null
        && (user.Length == 0 || GetOrBlank(user) is { Status: ParticipantStatus.Here } or { IsHost: true });

    private ConferenceState ToState(IEnumerable<Participant> participants) =>
        new(_createdBy!, _plan, IsStarted, IsLocked, _hasEnded, [.. participants.OrderBy(p => p.Since)], _media)
        {
            IsPinned = _isPinned,
            MeetingFrom = _meetingFrom,
            LinkGeneration = _linkGeneration,
        };

    /// <summary>
    /// Records from which event a joining user may read. That is the join if the user was waiting, or if it is their
    /// first join to a conference with a lobby that they did not create.
    /// </summary>
    private Participant WithReadStart(Participant participant, long seq)
    {
        var isFirstJoinPastLobby = _plan.HasLobby && participant.ReadsFrom == 0 && participant.Name != _createdBy;
        return participant.Status == ParticipantStatus.Waiting || isFirstJoinPastLobby
            ? participant with
            {
                ReadsFrom = seq,
            }
            : participant;
    }

    /// <summary>Begins a new meeting. Only the hosts carry over into it.</summary>
    private void Reopen(long seq)
    {
        var hosts = _participants.All.Where(participant => participant.IsHost).Select(host => host.Name).ToList();
        _participants.Clear();
        foreach (var host in hosts)
            _participants.Set(new Participant(host, ParticipantStatus.Welcome, seq, IsHost: true));
        _meetingFrom = seq;
        _hasEnded = IsStarted = IsLocked = _isPinned = false;
    }

    /// <summary>
    /// Forgets the guests who were admitted but have not joined. An admission lapses when the conference becomes empty.
    /// </summary>
    private void ForgetAdmittedGuests()
    {
        var admitted = _participants.All.Where(participant =>
            participant is { IsGuest: true, Status: ParticipantStatus.Welcome }
        );
        foreach (var guest in admitted.ToList())
            _participants.Forget(guest.Name);
    }

    /// <summary>
    /// Drops the record of an erased user. If a host had removed the user, only that status is kept, because it is a
    /// ban. If the application has given the id to a new user who is already in the conference (<c>UpTo</c> is above
    /// 0), the record stays, but the new user cannot read the events from before the erasure.
    /// </summary>
    private void ApplyErasure(ErasedEvent erased)
    {
        var participant = GetOrBlank(erased.User);
        if (erased.User == _createdBy)
            _createdBy = "";
        if (erased.UpTo > 0)
            _participants.Set(participant with { ReadsFrom = erased.UpTo + 1 });
        else if (participant.Status == ParticipantStatus.Removed)
            _participants.Set(new Participant(participant.Name, participant.Status, participant.Since));
        else
            _participants.Forget(participant.Name);
    }

    private void ApplyAction(ConferenceEvent.Did did, long seq)
    {
        var target = GetOrBlank(did.Whom);
        switch (did.Act)
        {
            case ConferenceAct.Start:
                IsStarted = true;
                break;
            case ConferenceAct.End:
                _hasEnded = true;
                foreach (
                    var participant in _participants.All.Where(p => p.Status != ParticipantStatus.Removed).ToList()
                )
                {
                    var mayRead = participant.IsGuest
                        ? participant.Status == ParticipantStatus.Here
                        : participant.Status != ParticipantStatus.Waiting;
                    var after =
                        participant.Status == ParticipantStatus.Welcome
                            ? participant
                            : participant.WithStatus(ParticipantStatus.Welcome, seq);
                    _participants.Set(after with { ReadsFrom = ReadsFrom(participant.Name), ReadsAfterEnd = mayRead });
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
            case ConferenceAct.Invite when target.Status == ParticipantStatus.Welcome:
                _participants.Set(target with { IsInvited = true });
                break;
            case ConferenceAct.Admit or ConferenceAct.Invite:
                var admitted =
                    _plan.HasLobby || target.IsGuest ? target with { ReadsFrom = seq } : WithReadStart(target, seq);
                _participants.Set(
                    admitted.WithStatus(ParticipantStatus.Welcome, seq) with
                    {
                        IsInvited = did.Act == ConferenceAct.Invite,
                    }
                );
                break;
            case ConferenceAct.Remove:
                _participants.Set(target.WithStatus(ParticipantStatus.Removed, seq));
                break;
            default:
                _participants.Set(
                    target.After(did, _plan) with
                    {
                        HandSince = did.Act == ConferenceAct.Hand ? seq : target.HandSince,
                    }
                );
                break;
        }
    }
}
