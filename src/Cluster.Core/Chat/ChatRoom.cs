using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Chat;

/// <summary>A chat room: who is in it, who may do what, and what its commands do. Knows no engine, no clock and no store.</summary>
/// <remarks>Not thread-safe. The room's log is its journal; the state holds only what decisions need. Title and topic are nobody's condition, so they stand in the store alone.</remarks>
/// <param name="key">As of <see cref="RoomKey"/>; it says who may come in.</param>
internal sealed class ChatRoom(string key = "") : IRoomRules
{
    /// <summary>Longest message, in UTF-16 code units; the empty text is legal.</summary>
    public const int TextCharactersMax = 8000;

    /// <summary>Most members of one room.</summary>
    public const int MembersMax = 10_000;

    public const int TitleCharactersMax = 100;
    public const int TopicCharactersMax = 1_000;

    /// <summary>Most people who are banned, and as many who are invited.</summary>
    public const int ListedMax = 10_000;

    /// <summary>Most kinds of reactions to a message.</summary>
    public const int ReactionsMax = 10;

    /// <summary>Most people who react in one way.</summary>
    public const int ReactingMax = 100;

    private readonly RoomKind _kind = RoomKey.KindOf(key);
    private readonly Dictionary<string, RoomMember> _members = new(StringComparer.Ordinal);
    private readonly HashSet<string> _banned = new(StringComparer.Ordinal);
    private readonly HashSet<string> _blockers = new(StringComparer.Ordinal);

    /// <summary>Each with who invited them.</summary>
    private readonly Dictionary<string, string> _invited = new(StringComparer.Ordinal);
    private PinnedMessages _pinned = PinnedMessages.None;

    /// <summary>Null unless it is a conversation of which a user was erased.</summary>
    private ErasedPartners? _erased;

    /// <summary>The newest message since the last snapshot; 0 for none.</summary>
    private long _lastMessage;
    private string? _createdBy;
    private bool _isOwned;
    private bool _isClosed;

    public OpenMessages Open { get; } = new();

    int IRoomRules.Members => _members.Count;

    private Succession Succession => field ??= new(_members);

    public long JoinedSeq(string user) => _members.GetValueOrDefault(user)?.Since ?? 0;

    public long ReadsFrom(string user) =>
        Math.Max(RoomAccess.FirstOf(_kind, JoinedSeq(user)), _erased?.ReadsFrom(user) ?? 0);

    bool IRoomRules.IsClosed => _isClosed;

    bool IRoomRules.MayType(string user) => JoinedSeq(user) > 0 && !IsBlocked(user);

    public bool MaySpeak(string user) => JoinedSeq(user) > 0 && !IsBlocked(user) && !_isClosed;

    IRoomState? IRoomRules.StateFor(string user) => _pinned.Seqs.IsEmpty ? null : _pinned;

    RoomDecision IRoomRules.Decide(RoomCommand command, long nowUnixMs) => Decide(command);

    /// <inheritdoc cref="IRoomRules.Decide" />
    public RoomDecision Decide(RoomCommand command) =>
        command switch
        {
            CreateCommand { Title.Length: > TitleCharactersMax }
            or CreateCommand { Topic.Length: > TopicCharactersMax } => RoomRefusal.TextTooLong,
            SayCommand { Text.Length: > TextCharactersMax } or EditCommand { Text.Length: > TextCharactersMax } =>
                RoomRefusal.TextTooLong,
            BlockCommand block => Block(block),
            EraseCommand erase => RoomDecision.Of([
                .. _kind == RoomKind.Direct ? ErasePartner(erase) : EraseMember(erase),
            ]),
            EndStreamCommand { How: StreamState.Stopped } stop => Stop(stop),
            EndStreamCommand { How: StreamState.Interrupted } end => Open.End(end),
            _ when _blockers.Count > 0 && IsBlocked(command) => RoomRefusal.Blocked,
            CreateCommand or JoinCommand when _createdBy is null => Make(command),
            SayCommand first when _createdBy is null && RoomKey.IsConversationOf(key, first.User) => Say(
                first,
                new CreatedEvent(first.User)
            ),
            CreateCommand => RoomRefusal.RoomExists,
            JoinCommand join => Join(join),
            LeaveCommand leave => Leave(leave.User),
            ManageCommand manage when manage.IsAdmin && _createdBy is not null => Manage(manage, RoomRole.Owner),
            DeleteCommand delete when delete.IsAdmin && _createdBy is not null => Change(
                delete,
                new RoomMember(delete.User, 0, RoomRole.Owner)
            ),
            ReactCommand { IsAdmin: true, IsOff: true } react when _createdBy is not null => Change(
                react,
                new RoomMember(react.User, 0, RoomRole.Owner)
            ),
            PinCommand { IsAdmin: true } pin when _createdBy is not null && JoinedSeq(pin.User) == 0 => _isClosed
                ? RoomRefusal.Closed
                : Change(pin, new RoomMember(pin.User, 0, RoomRole.Owner)),
            SayCommand { IsSystem: true } say when _createdBy is not null => _isClosed
                ? RoomRefusal.Closed
                : say.ToEvent(),
            EditCommand { User: "" } edit when _createdBy is not null => _isClosed
                ? RoomRefusal.Closed
                : Change(edit, new RoomMember("", 0)),
            SetDataCommand set when _createdBy is not null && MaySetData(set) => new DataSetEvent(
                set.User,
                set.Type,
                set.Data
            ),
            SayCommand say when _erased?.IsAbsent(say.User) == true => Say(say, new JoinedEvent(say.User)),
            _ when !_members.TryGetValue(command.User, out _) => RoomRefusal.NotInRoom,
            ManageCommand manage => Manage(manage, _members[manage.User].Role),
            DeleteCommand delete => Change(delete, _members[delete.User]),
            _ when _isClosed => RoomRefusal.Closed,
            SetDataCommand => RoomRefusal.NotAllowed,
            SayCommand say => Say(say),
            AppendCommand append => Open.WhyNotAppend(append.User, append.Of),
            EndStreamCommand end => Open.End(end),
            ChangeCommand change => Change(change, _members[change.User]),
            _ => throw new System.Diagnostics.UnreachableException($"No rule for {command}."),
        };

    public IReadOnlyList<MemberChange> Apply(RoomEvent happened, long seq)
    {
        Open.Apply(happened, seq);
        switch (happened)
        {
            case CreatedEvent created:
                (_createdBy, _isOwned) = (created.User, created.IsOwned);
                return _kind == RoomKind.Direct
                    ? [.. RoomKey.PeopleOf(key).Select(user => Set(user, seq, RoomRole.Member))]
                    : [Set(created.User, seq, created.IsOwned ? RoomRole.Owner : RoomRole.Member)];
            case JoinedEvent(var user):
                _invited.Remove(user);
                Succession.Joins(user);
                return [Set(user, seq, _isOwned && _members.Count == 0 ? RoomRole.Owner : RoomRole.Member)];
            case LeftEvent(var user):
                return Remove(user, isOwnWish: true);
            case BlockedEvent(var user, var isOff):
                _ = isOff ? _blockers.Remove(user) : _blockers.Add(user);
                return [];
            case ErasedEvent erased when _kind == RoomKind.Direct:
                return [(_erased ??= new(_members)).Apply(erased, seq)];
            case ErasedEvent erased:
                Succession.Forget(erased.User);
                return [];
            case SaidEvent:
                _lastMessage = seq;
                return _erased?.AfterMessage() ?? [];
            case ManagedEvent managed:
                return Apply(managed);
            default:
                _pinned = _pinned.After(happened);
                return [];
        }
    }

    public RoomSnapshot Save(IReadOnlyList<ClientCommands> clients) =>
        new(_createdBy, [.. _members.Values.OrderBy(m => m.Since)], clients)
        {
            State = _pinned.Seqs.IsEmpty ? null : _pinned,
            Charter = Succession.SaveIn(
                new(
                    _isOwned,
                    _isClosed,
                    [.. _banned.Order(StringComparer.Ordinal)],
                    [.. _invited.Keys.Order(StringComparer.Ordinal)]
                )
                {
                    InvitedBy =
                    [
                        .. _invited
                            .OrderBy(invited => invited.Key, StringComparer.Ordinal)
                            .Select(invited => invited.Value),
                    ],
                    Blockers = [.. _blockers.Order(StringComparer.Ordinal)],
                    FirstReadable = _erased?.Save() ?? [],
                    OpenMessages = Open.Save(),
                }
            ),
        };

    /// <inheritdoc />
    public void Restore(RoomSnapshot snapshot)
    {
        (_createdBy, _isOwned, _isClosed) = (snapshot.CreatedBy, snapshot.Charter.IsOwned, snapshot.Charter.IsClosed);
        foreach (var member in snapshot.Members)
            _members[member.User] = member;
        _pinned = snapshot.State as PinnedMessages ?? PinnedMessages.None;
        _banned.UnionWith(snapshot.Charter.Banned);
        _blockers.UnionWith(snapshot.Charter.Blockers);
        foreach (var (index, user) in snapshot.Charter.Invited.Index())
            _invited[user] = snapshot.Charter.InvitedBy.ElementAtOrDefault(index) ?? "";
        Succession.Restore(snapshot.Charter);
        Open.Restore(snapshot.Charter.OpenMessages);
        if (snapshot.Charter.FirstReadable.Count > 0)
            (_erased = new(_members)).Restore(snapshot.Charter);
    }

    private RoomDecision Say(SayCommand say, RoomEvent? first = null) =>
        say.Found.Count < say.Files.Count ? RoomRefusal.NoSuchFile
        : say.IsStreamed && Open.IsFullFor(say.User) ? RoomRefusal.TooManyOpen
        : new RoomDecision(say.ToEvent()) { First = first };

    private RoomDecision Stop(EndStreamCommand stop)
    {
        var own = stop.IsAdmin ? new RoomMember(stop.User, 0, RoomRole.Owner) : _members.GetValueOrDefault(stop.User);
        if (own is null || _createdBy is null)
            return RoomRefusal.NotInRoom;
        if (stop.Original is not { IsDeleted: false } message || stop.Of < ReadsFrom(own.User))
            return RoomRefusal.NoSuchMessage;
        var may =
            own.User == message.User
            || own.User == stop.Asker
            || own.Role >= RoomRole.Moderator
            || _kind == RoomKind.Direct;
        return may ? Open.End(stop) : RoomRefusal.NotAllowed;
    }

    private RoomDecision Block(BlockCommand block) =>
        RoomKey.PeopleOf(key) is not [_, _] both || !both.Contains(block.User) ? RoomRefusal.NotAllowed
        : _blockers.Contains(block.User) == block.IsOff ? new BlockedEvent(block.User, block.IsOff)
        : default(RoomDecision);

    private bool IsBlocked(string user) =>
        _blockers.Count > 0 && RoomKey.IsConversationOf(key, user) && _blockers.Contains(RoomKey.OtherOf(key, user));

    /// <summary>A blocked user may still read, and take back what they wrote.</summary>
    private bool IsBlocked(RoomCommand command) =>
        IsBlocked(command.User)
        && command is not (LeaveCommand or DeleteCommand or ReactCommand { IsOff: true })
        && (command is not JoinCommand || _createdBy is null);

    private RoomDecision Make(RoomCommand command)
    {
        var isDirect = _kind == RoomKind.Direct;
        if (
            isDirect
                ? !RoomKey.PeopleOf(key).Contains(command.User)
                : _kind == RoomKind.Private && command is JoinCommand
        )
            return RoomRefusal.NotInvited;
        var created = new CreatedEvent(command.User) { IsOwned = !isDirect };
        if (command is not CreateCommand create)
            return created;
        created = created with { Type = create.Type, Data = create.Data };
        return isDirect ? created : created with { Title = create.Title, Topic = create.Topic };
    }

    private bool MaySetData(SetDataCommand set) =>
        set.IsAdmin
        || (
            !_isClosed
            && _members.TryGetValue(set.User, out var own)
            && (own.Role >= RoomRole.Moderator || _kind == RoomKind.Direct)
        );

    private RoomDecision Join(JoinCommand join)
    {
        if (_members.TryGetValue(join.User, out var known))
            return new(null, KnownSeq: known.Since);
        if (_erased?.IsAbsent(join.User) == true)
            return new JoinedEvent(join.User);
        var reopens = (_isClosed || _members.Count > 0) && Succession.Reclaims(join.User);
        if (
            _kind == RoomKind.Direct
            || (_kind == RoomKind.Private && !join.IsAdmin && !reopens && !_invited.ContainsKey(join.User))
        )
            return RoomRefusal.NotInvited;
        if (_banned.Contains(join.User))
            return RoomRefusal.Removed;
        if (_isClosed && !reopens)
            return RoomRefusal.Closed;
        return _members.Count >= MembersMax
            ? RoomRefusal.RoomFull
            : new RoomDecision(new JoinedEvent(join.User)) { Then = Succession.AfterJoinOf(join.User) };
    }

    private RoomDecision Leave(string user)
    {
        if (_kind == RoomKind.Direct)
            return default;
        if (_members.ContainsKey(user))
            return new RoomDecision(new LeftEvent(user)) { Then = Succession.AfterLeaveOf(user) };
        return _invited.ContainsKey(user) ? new ManagedEvent(user, RoomAct.Remove, user, "") : default; // The user declines.
    }

    /// <summary>What a released client knows comes as the usual events, before the one that it passes over.</summary>
    private IEnumerable<RoomEvent> EraseMember(EraseCommand erase)
    {
        var user = erase.User;
        if (erase.KeepsMembership(JoinedSeq(user)))
            yield break;
        var leave = erase.Keeps(Gains.Invitation) ? default : Leave(user);
        if (leave.Event is { } left)
            yield return left;
        foreach (var later in leave.Then ?? [])
            yield return later;
        if (leave.Event is LeftEvent || Succession.Remembers(user))
            yield return new ErasedEvent(user);
    }

    private IEnumerable<RoomEvent> ErasePartner(EraseCommand erase)
    {
        var user = erase.User;
        if (!RoomKey.PeopleOf(key).Contains(user))
            yield break;
        if (_blockers.Contains(user) && !erase.Keeps(Gains.Block))
            yield return new BlockedEvent(user, IsOff: true);
        yield return new ErasedEvent(user, erase.KeepsMembership(since: _lastMessage) ? erase.UpTo : 0);
    }

    private RoomDecision Manage(ManageCommand manage, RoomRole own)
    {
        var needed = manage.Act switch
        {
            RoomAct.Invite => RoomRole.Member,
            RoomAct.Remove or RoomAct.Ban or RoomAct.Forgive or RoomAct.Title or RoomAct.Topic => RoomRole.Moderator,
            _ => RoomRole.Owner,
        };
        var whom = _members.GetValueOrDefault(manage.Whom);
        if (_kind == RoomKind.Direct || own < needed || whom?.Role > own)
            return RoomRefusal.NotAllowed;
        var (refusal, isNews) = manage.Act switch
        {
            RoomAct.Invite when _banned.Contains(manage.Whom) => (RoomRefusal.Removed, false),
            RoomAct.Invite when _invited.Count >= ListedMax => (RoomRefusal.RoomFull, false),
            RoomAct.Invite => (RoomRefusal.None, whom is null && (manage.Renews || !_invited.ContainsKey(manage.Whom))),
            RoomAct.Ban when _banned.Count >= ListedMax => (RoomRefusal.RoomFull, false),
            RoomAct.Ban => (RoomRefusal.None, !_banned.Contains(manage.Whom)),
            RoomAct.Forgive => (_banned.Contains(manage.Whom) ? RoomRefusal.None : RoomRefusal.NobodyThere, true),
            RoomAct.Remove => (
                whom is null && !_invited.ContainsKey(manage.Whom) ? RoomRefusal.NobodyThere : RoomRefusal.None,
                true
            ),
            RoomAct.Title => (
                manage.Text.Length > TitleCharactersMax ? RoomRefusal.TextTooLong : RoomRefusal.None,
                true
            ),
            RoomAct.Topic => (
                manage.Text.Length > TopicCharactersMax ? RoomRefusal.TextTooLong : RoomRefusal.None,
                true
            ),
            RoomAct.Close => (RoomRefusal.None, !_isClosed),
            RoomAct.Open => (RoomRefusal.None, _isClosed),
            _ when whom is null => (RoomRefusal.NobodyThere, false),
            _ when whom.Role == RoomRole.Owner
                    && manage.Act != RoomAct.Owner
                    && _members.Values.Count(m => m.Role == RoomRole.Owner) == 1 => (RoomRefusal.LastOwner, false),
            _ => (RoomRefusal.None, whom.Role != RoleOf(manage.Act)),
        };
        if (refusal != RoomRefusal.None || !isNews)
            return refusal;
        return manage.Act switch
        {
            RoomAct.Title or RoomAct.Topic => new ManagedEvent(manage.User, manage.Act, "", manage.Text),
            RoomAct.Close or RoomAct.Open => new ManagedEvent(manage.User, manage.Act, "", ""),
            RoomAct.Remove or RoomAct.Ban => new RoomDecision(
                new ManagedEvent(manage.User, manage.Act, manage.Whom, "")
            )
            {
                Then =
                [
                    .. Succession.AfterLeaveOf(manage.Whom),
                    .. manage.Act == RoomAct.Ban ? WithdrawInvitationsBy(manage.Whom) : [],
                ],
            },
            _ => new ManagedEvent(manage.User, manage.Act, manage.Whom, ""),
        };
    }

    private IEnumerable<RoomEvent> WithdrawInvitationsBy(string user) =>
        _invited
            .Where(invited => invited.Value == user && invited.Key != user)
            .Select(invited => invited.Key)
            .Order(StringComparer.Ordinal)
            .Select(invited => new ManagedEvent("", RoomAct.Remove, invited, ""));

    private RoomDecision Change(ChangeCommand change, RoomMember own)
    {
        if (change.Original is not { IsDeleted: false } message || change.Of < ReadsFrom(own.User))
            return RoomRefusal.NoSuchMessage;
        var isOwn = message.User == own.User;
        ChangedEvent changed;
        switch (change)
        {
            case EditCommand when isOwn && message.Stream == StreamState.Open:
                return RoomRefusal.StillOpen;
            case EditCommand edit when isOwn:
                var data = edit.Data.Length > 0 ? edit.Data : message.Data;
                changed = new EditedEvent(own.User, edit.Of, edit.Text) { Data = data };
                return edit.Text == message.Text && data == message.Data ? default : changed;
            case DeleteCommand delete when isOwn || own.Role >= RoomRole.Moderator:
                return new DeletedEvent(own.User, delete.Of);
            case ReactCommand react:
                changed = new ReactedEvent(own.User, react.Of, react.Emoji, react.IsOff);
                if (changed.Apply(message, 0) == message)
                    return default;
                var same = message.Reactions.FirstOrDefault(r => r.Emoji == react.Emoji);
                return
                    !react.IsOff
                    && (same is null ? message.Reactions.Count >= ReactionsMax : same.Users.Count >= ReactingMax)
                    ? RoomRefusal.TooManyReactions
                    : changed;
            case PinCommand pin:
                return pin.Decide(_kind, own.Role, _pinned);
            default:
                return RoomRefusal.NotAllowed;
        }
    }

    private IReadOnlyList<MemberChange> Apply(ManagedEvent managed)
    {
        switch (managed.Act)
        {
            case RoomAct.Invite:
                _invited[managed.Whom] = managed.User;
                return [new MemberChange(managed.Whom, 0)];
            case RoomAct.Remove:
                return Remove(managed.Whom);
            case RoomAct.Ban:
                _banned.Add(managed.Whom);
                var wasListed = _members.ContainsKey(managed.Whom) || _invited.ContainsKey(managed.Whom);
                var changes = Remove(managed.Whom);
                return wasListed ? changes : []; // Else anybody could notify anybody, by banning them over and over.
            case RoomAct.Forgive:
                _banned.Remove(managed.Whom);
                return [];
            case RoomAct.Close or RoomAct.Open:
                _isClosed = managed.Act == RoomAct.Close;
                return [];
            case RoomAct.Title or RoomAct.Topic:
                return [];
            default:
                _isOwned |= managed.Act == RoomAct.Owner;
                return [Set(managed.Whom, _members[managed.Whom].Since, RoleOf(managed.Act))];
        }
    }

    private static RoomRole RoleOf(RoomAct act) =>
        act switch
        {
            RoomAct.Owner => RoomRole.Owner,
            RoomAct.Moderator => RoomRole.Moderator,
            RoomAct.Guest => RoomRole.Guest,
            _ => RoomRole.Member,
        };

    private MemberChange Set(string user, long since, RoomRole role)
    {
        _members[user] = new RoomMember(user, since, role);
        return new MemberChange(user, since, role);
    }

    private IReadOnlyList<MemberChange> Remove(string user, bool isOwnWish = false)
    {
        var heir = Succession.HeirOf(user);
        Succession.Leaves(user, isOwnWish);
        _invited.Remove(user);
        _members.Remove(user);
        return heir is null
            ? [MemberChange.Gone(user)]
            : [MemberChange.Gone(user), Set(heir.User, heir.Since, RoomRole.Owner)];
    }
}
