using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The rules and state of a chat room: its members, their rights, and the effects of commands. It depends on no actor,
/// clock or database.
/// </summary>
/// <remarks>
/// Not thread-safe. The history is in the journal; this state holds only what decisions need. No decision depends on
/// the title or topic, so those are stored only in the database.
/// </remarks>
/// <param name="key">
/// The room's key (see <see cref="RoomKey"/>). It determines the kind of room, and so who may join.
/// </param>
/// <param name="bots">The users who are programs; null for none.</param>
internal sealed class ChatRoom(string key = "", Bots? bots = null) : IRoomRules
{
    /// <summary>The maximum length of a message, in UTF-16 code units. The empty text is allowed.</summary>
    public const int TextCharactersMax = 8000;

    /// <summary>The maximum number of members.</summary>
    public const int MembersMax = 10_000;

    // The maximum lengths of a title and a topic, in UTF-16 code units.
    public const int TitleCharactersMax = 100;
    public const int TopicCharactersMax = 1_000;

    /// <summary>The maximum number of banned users, and also of invited users.</summary>
    public const int ListedMax = 10_000;

    /// <summary>The maximum number of different emoji on a message.</summary>
    public const int ReactionsMax = 10;

    /// <summary>The maximum number of users who react to a message with the same emoji.</summary>
    public const int ReactingMax = 100;

    private readonly RoomKind _kind = RoomKey.KindOf(key);
    private readonly Dictionary<string, RoomMember> _members = new(StringComparer.Ordinal);
    private readonly HashSet<string> _banned = new(StringComparer.Ordinal);
    private readonly HashSet<string> _blockers = new(StringComparer.Ordinal);

    /// <summary>The invited users, each with the sender of the invitation.</summary>
    private readonly Dictionary<string, string> _invited = new(StringComparer.Ordinal);
    private PinnedMessages _pinned = PinnedMessages.None;

    /// <summary>The erased users of a conversation; null for other rooms, and if no user was erased.</summary>
    private ErasedPartners? _erased;

    /// <summary>
    /// The sequence number of the newest message that was applied to this instance; 0 for none. Snapshots do not store
    /// it.
    /// </summary>
    private long _lastMessageSeq;

    /// <summary>The user who created the room; null while the room does not exist.</summary>
    private string? _createdBy;

    /// <summary>Whether the room uses the owner role; see <see cref="ChatRoomMetadata.IsOwned"/>.</summary>
    private bool _isOwned;
    private bool _isClosed;
    private Succession? _succession;

    /// <summary>The messages that are still being streamed.</summary>
    public OpenMessages OpenMessages { get; } = new();

    int IRoomRules.Members => _members.Count;

    public bool Exists => _createdBy is not null;

    public long DeletedSeq { get; private set; }

    public bool SharesHistory { get; private set; }

    private Succession Succession => _succession ??= new(_members, IsBot);

    private Moderation Moderation =>
        new(_members, _invited, _banned, Succession, IsBot)
        {
            Kind = _kind,
            IsOwned = _isOwned,
            IsClosed = _isClosed,
        };

    public long JoinedSeq(string user) => _members.GetValueOrDefault(user)?.Since ?? 0;

    public long ReadsFrom(string user) =>
        Math.Max(
            SharesHistory ? 1 : RoomAccess.FirstOf(_kind, JoinedSeq(user)),
            _erased?.ReadsFrom(user) ?? DeletedSeq + 1
        );

    /// <summary>Returns whether the other members may learn that a user has read up to an event.</summary>
    public bool ShowsReceipt(string user, long read) =>
        _members.Count <= ReadReceipt.MembersMax
        && _blockers.Count == 0
        && read > _members.GetValueOrDefault(user)?.Since;

    bool IRoomRules.IsClosed => _isClosed;

    bool IRoomRules.MayType(string user) => JoinedSeq(user) > 0 && !IsBlocked(user);

    /// <summary>Returns whether an event would exceed the limit of members, invitations or bans.</summary>
    public bool HasNoRoomFor(RoomEvent roomEvent) =>
        roomEvent switch
        {
            JoinedEvent => _members.Count >= MembersMax,
            ManagedEvent { Act: RoomAct.Invite } => _invited.Count >= ListedMax,
            ManagedEvent { Act: RoomAct.Ban } => _banned.Count >= ListedMax,
            _ => false,
        };

    public bool IsBanned(string user) => _banned.Contains(user);

    public bool MaySpeak(string user) => JoinedSeq(user) > 0 && !IsBlocked(user) && !_isClosed;

    IRoomState? IRoomRules.StateFor(string user) => _pinned.Seqs.IsEmpty ? null : _pinned;

    RoomDecision IRoomRules.Decide(RoomCommand command, long nowUnixMs) => Decide(command);

    /// <inheritdoc cref="IRoomRules.Decide" />
    /// <remarks>
    /// The first step that returns a decision wins, so their order determines which rejection a user gets.
    /// </remarks>
    public RoomDecision Decide(RoomCommand command) =>
        CheckLengths(command)
        ?? DecideDespiteBlock(command)
        ?? CheckNotBlocked(command)
        ?? DecideEntryOrExit(command)
        ?? DecideWithoutMembership(command)
        ?? DecideAsMember(command);

    public IReadOnlyList<MemberChange> Apply(RoomEvent roomEvent, long seq)
    {
        OpenMessages.Apply(roomEvent, seq);
        switch (roomEvent)
        {
            case CreatedEvent created:
                _createdBy = created.User;
                _isOwned = created.IsOwned;
                SharesHistory = created.SharesHistory;
                return _kind == RoomKind.Direct
                    ? [.. RoomKey.UsersOf(key).Select(user => SetMember(user, seq, RoomRole.Member))]
                    : [SetMember(created.User, seq, created.IsOwned ? RoomRole.Owner : RoomRole.Member)];
            case RoomDeletedEvent:
                return [Clear(seq)];
            case JoinedEvent(var user):
                _invited.Remove(user);
                Succession.OnJoining(user);
                return [SetMember(user, seq, _isOwned && _members.Count == 0 ? RoomRole.Owner : RoomRole.Member)];
            case LeftEvent(var user):
                return Remove(user, isVoluntary: true);
            case BlockedEvent(var user, var isOff):
                if (isOff)
                    _blockers.Remove(user);
                else
                    _blockers.Add(user);
                return [];
            case ErasedEvent erased when _kind == RoomKind.Direct:
                return [(_erased ??= new(_members)).Apply(erased, seq)];
            case ErasedEvent erased:
                Succession.Forget(erased.User);
                return [];
            case SaidEvent:
                _lastMessageSeq = seq;
                return _erased?.AfterMessage() ?? [];
            case ManagedEvent managed:
                return Apply(managed);
            default:
                _pinned = _pinned.After(roomEvent);
                return [];
        }
    }

    public RoomSnapshot Save(IReadOnlyList<ClientCommands> clients) =>
        new(_createdBy, [.. _members.Values.OrderBy(m => m.Since)], clients)
        {
            State = _pinned.Seqs.IsEmpty ? null : _pinned,
            Metadata = Succession.SaveIn(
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
                    OpenMessages = OpenMessages.Save(),
                    DeletedSeq = DeletedSeq,
                    SharesHistory = SharesHistory,
                }
            ),
        };

    /// <inheritdoc />
    public void Restore(RoomSnapshot snapshot)
    {
        _createdBy = snapshot.CreatedBy;
        _isOwned = snapshot.Metadata.IsOwned;
        _isClosed = snapshot.Metadata.IsClosed;
        DeletedSeq = snapshot.Metadata.DeletedSeq;
        SharesHistory = snapshot.Metadata.SharesHistory;
        foreach (var member in snapshot.Members)
            _members[member.User] = member;
        _pinned = snapshot.State as PinnedMessages ?? PinnedMessages.None;
        _banned.UnionWith(snapshot.Metadata.Banned);
        _blockers.UnionWith(snapshot.Metadata.Blockers);
        foreach (var (index, user) in snapshot.Metadata.Invited.Index())
            _invited[user] = snapshot.Metadata.InvitedBy.ElementAtOrDefault(index) ?? "";
        Succession.Restore(snapshot.Metadata);
        OpenMessages.Restore(snapshot.Metadata.OpenMessages);
        if (snapshot.Metadata.FirstReadable.Count > 0)
            (_erased = new(_members)).Restore(snapshot.Metadata);
    }

    // Steps 1 to 5 of Decide return null to pass a command on to the next step. They are written with return
    // statements, because in a switch or conditional expression a null could be converted to an empty RoomDecision,
    // which accepts the command.

    /// <summary>Step 1: rejects a title, topic or text that is too long, whatever the room's state.</summary>
    private static RoomDecision? CheckLengths(RoomCommand command)
    {
        var isTooLong = command switch
        {
            CreateCommand create => create
                is { Title.Length: > TitleCharactersMax }
                    or { Topic.Length: > TopicCharactersMax },
            EditCommand { Original.Stream: not StreamState.None } edit => edit.Text.Length > Draft.CharactersMax,
            SayCommand { Text.Length: > TextCharactersMax } or EditCommand { Text.Length: > TextCharactersMax } => true,
            _ => false,
        };
        if (isTooLong)
            return RoomRefusal.TextTooLong;
        return null;
    }

    /// <summary>
    /// Step 2: decides the commands that must work even for a blocked user, and that do their own authorization.
    /// </summary>
    private RoomDecision? DecideDespiteBlock(RoomCommand command)
    {
        switch (command)
        {
            case BlockCommand block:
                return Block(block);
            case EraseCommand erase:
                return RoomDecision.Of([
                    .. _kind == RoomKind.Direct ? EraseConversationUser(erase) : EraseMember(erase),
                ]);
            case EndStreamCommand { How: StreamState.Stopped } stop:
                return Stop(stop);
            case EndStreamCommand { How: StreamState.Interrupted } end:
                return OpenMessages.End(end);
            default:
                return null;
        }
    }

    /// <summary>Step 3: rejects the command of a user whom the other user of a conversation has blocked.</summary>
    private RoomDecision? CheckNotBlocked(RoomCommand command)
    {
        if (_blockers.Count > 0 && IsBlocked(command))
            return RoomRefusal.Blocked;
        return null;
    }

    /// <summary>
    /// Step 4: decides the commands that create, delete, join or leave the room. A conversation's first message
    /// creates it.
    /// </summary>
    private RoomDecision? DecideEntryOrExit(RoomCommand command)
    {
        switch (command)
        {
            case CreateCommand or JoinCommand when _createdBy is null:
                return Create(command);
            case SayCommand first when _createdBy is null && RoomKey.IsConversationOf(key, first.User):
                return Say(first, new CreatedEvent(first.User));
            case DeleteRoomCommand delete:
                return Delete(delete);
            case CreateCommand:
                return RoomRefusal.RoomExists;
            case JoinCommand join:
                return Join(join);
            case LeaveCommand leave:
                return Leave(leave.User);
            default:
                return null;
        }
    }

    /// <summary>
    /// Step 5: decides the commands that are authorized by something other than plain membership: those of
    /// administrators and of the system (the empty user), a permitted change of the room's data, and a message from an
    /// erased id, which rejoins its conversation.
    /// </summary>
    private RoomDecision? DecideWithoutMembership(RoomCommand command)
    {
        var exists = _createdBy is not null;
        switch (command)
        {
            case ManageCommand { IsAdmin: true } manage when exists:
                return Moderation.Decide(manage, RoomRole.Owner);
            case DeleteCommand { IsAdmin: true } delete when exists:
                return Change(delete, AsOwner(delete.User));
            case ReactCommand { IsAdmin: true, IsOff: true } react when exists:
                return Change(react, AsOwner(react.User));
            case PinCommand { IsAdmin: true } pin when exists && JoinedSeq(pin.User) == 0:
                return _isClosed ? RoomRefusal.Closed : Change(pin, AsOwner(pin.User));
            case SayCommand { IsSystem: true } say when exists:
                return _isClosed ? RoomRefusal.Closed : new RoomDecision(say.ToEvent());
            case EditCommand { User: "" } edit when exists:
                return _isClosed ? RoomRefusal.Closed : Change(edit, new RoomMember("", 0));
            case SetDataCommand set when exists && MaySetData(set):
                return new RoomDecision(new DataSetEvent(set.User, set.Type, set.Data));
            case SayCommand say when _erased?.IsAbsent(say.User) == true:
                return Say(say, new JoinedEvent(say.User));
            default:
                return null;
        }
    }

    /// <summary>
    /// Step 6: requires a membership, and applies the command's own rule. In a closed room, members may only manage and
    /// delete.
    /// </summary>
    private RoomDecision DecideAsMember(RoomCommand command)
    {
        if (!_members.TryGetValue(command.User, out var member))
            return RoomRefusal.NotInRoom;
        if (_isClosed && command is not (ManageCommand or DeleteCommand))
            return RoomRefusal.Closed;
        return command switch
        {
            ManageCommand manage => Moderation.Decide(manage, member.Role),
            SetDataCommand => RoomRefusal.NotAllowed, // Step 5 has accepted it for those who may.
            SayCommand say => Say(say),
            AppendCommand append => OpenMessages.CheckAppend(append.User, append.MessageSeq),
            EndStreamCommand end => OpenMessages.End(end),
            ChangeCommand change => Change(change, member),
            _ => throw new System.Diagnostics.UnreachableException($"No rule for {command}."),
        };
    }

    /// <summary>Returns the rights with which an administrator acts, whether or not they are a member.</summary>
    private static RoomMember AsOwner(string user) => new(user, 0, RoomRole.Owner);

    private bool IsBot(string user) => bots?.Has(user) == true;

    private RoomDecision Say(SayCommand say, RoomEvent? first = null)
    {
        if (say.AttachableFiles.Count < say.Files.Count)
            return RoomRefusal.NoSuchFile;
        if (say.IsStreamed && OpenMessages.IsFullFor(say.User))
            return RoomRefusal.TooManyOpen;
        return new RoomDecision(say.ToEvent()) { First = first };
    }

    private RoomDecision Stop(EndStreamCommand stop)
    {
        var member = stop.IsAdmin ? AsOwner(stop.User) : _members.GetValueOrDefault(stop.User);
        if (member is null || _createdBy is null)
            return RoomRefusal.NotInRoom;
        if (stop.Original is not { IsDeleted: false } message || stop.MessageSeq < ReadsFrom(member.User))
            return RoomRefusal.NoSuchMessage;
        var mayStop =
            member.User == message.User
            || member.User == stop.RepliedToUser
            || member.Role >= RoomRole.Moderator
            || _kind == RoomKind.Direct;
        return mayStop ? OpenMessages.End(stop) : RoomRefusal.NotAllowed;
    }

    private RoomDecision Block(BlockCommand block)
    {
        if (RoomKey.UsersOf(key) is not [_, _] both || !both.Contains(block.User))
            return RoomRefusal.NotAllowed;
        var changesState = _blockers.Contains(block.User) == block.IsOff;
        return changesState ? new BlockedEvent(block.User, block.IsOff) : default(RoomDecision);
    }

    private bool IsBlocked(string user) =>
        _blockers.Count > 0 && RoomKey.IsConversationOf(key, user) && _blockers.Contains(RoomKey.OtherOf(key, user));

    /// <summary>
    /// Returns whether a block forbids a command. A blocked user may still join an existing conversation to read it,
    /// leave it, and remove their messages and reactions.
    /// </summary>
    private bool IsBlocked(RoomCommand command) =>
        IsBlocked(command.User)
        && command is not (LeaveCommand or DeleteCommand or ReactCommand { IsOff: true })
        && (command is not JoinCommand || _createdBy is null);

    private RoomDecision Create(RoomCommand command)
    {
        var isDirect = _kind == RoomKind.Direct;
        var needsInvitation = isDirect
            ? !RoomKey.UsersOf(key).Contains(command.User)
            : _kind == RoomKind.Private && command is JoinCommand;
        if (needsInvitation)
            return RoomRefusal.NotInvited;
        var created = new CreatedEvent(command.User)
        {
            IsOwned = !isDirect && command is not JoinCommand { CreatesUnowned: true },
            IsByServer = command is JoinCommand { IsByServer: true } or CreateCommand { IsByServer: true },
        };
        if (command is not CreateCommand create)
            return new(created) { Then = Succession.AfterCreationBy(command.User, created.IsOwned) };
        created = created with { Type = create.Type, Data = create.Data, SharesHistory = create.SharesHistory };
        return isDirect ? created : created with { Title = create.Title, Topic = create.Topic };
    }

    private RoomDecision Delete(DeleteRoomCommand delete)
    {
        var member = delete.IsAdmin ? AsOwner(delete.User) : _members.GetValueOrDefault(delete.User);
        if (member is null || _createdBy is null)
            return RoomRefusal.NotInRoom;
        return _kind != RoomKind.Direct && member.Role == RoomRole.Owner
            ? new RoomDeletedEvent(delete.User)
            : RoomRefusal.NotAllowed;
    }

    private MemberChange Clear(long tombstone)
    {
        var change = MemberChange.Gone("") with { Affected = [.. _members.Keys, .. _invited.Keys] };
        _members.Clear();
        _invited.Clear();
        _banned.Clear();
        _succession = null;
        Restore(new(null, [], []) { Metadata = ChatRoomMetadata.None with { DeletedSeq = tombstone } });
        return change;
    }

    private bool MaySetData(SetDataCommand set)
    {
        if (set.IsAdmin)
            return true;
        if (_isClosed || !_members.TryGetValue(set.User, out var member))
            return false;
        return member.Role >= RoomRole.Moderator || _kind == RoomKind.Direct;
    }

    private RoomDecision Join(JoinCommand join)
    {
        if (_members.TryGetValue(join.User, out var known))
            return new(null, KnownSeq: known.Since);
        if (_erased?.IsAbsent(join.User) == true)
            return new JoinedEvent(join.User);
        var reclaimsOwnership = (_isClosed || _members.Count > 0) && Succession.MayReclaim(join.User);
        var mayEnterPrivate =
            join.IsAdmin || _invited.ContainsKey(join.User) || (reclaimsOwnership && !Succession.HasInviter());
        if (_kind == RoomKind.Direct || (_kind == RoomKind.Private && !mayEnterPrivate))
            return RoomRefusal.NotInvited;
        if (_banned.Contains(join.User))
            return RoomRefusal.Removed;
        if (_isClosed && !reclaimsOwnership)
            return RoomRefusal.Closed;
        return _members.Count >= MembersMax
            ? RoomRefusal.RoomFull
            : new RoomDecision(new JoinedEvent(join.User)) { Then = Succession.AfterJoinOf(join.User, _isOwned) };
    }

    private RoomDecision Leave(string user)
    {
        if (_kind == RoomKind.Direct)
            return default;
        if (_members.ContainsKey(user))
            return new RoomDecision(new LeftEvent(user)) { Then = Succession.AfterLeaveOf(user) };
        // An invited user's leave declines the invitation.
        return _invited.ContainsKey(user) ? new ManagedEvent(user, RoomAct.Remove, user, "") : default;
    }

    /// <summary>
    /// Returns the events that erase a user. The usual events of a leave come first, because clients of earlier
    /// releases ignore an <see cref="ErasedEvent"/>, and would otherwise not learn that the user has left.
    /// </summary>
    private IEnumerable<RoomEvent> EraseMember(EraseCommand erase)
    {
        var user = erase.User;
        if (erase.KeepsMembership(JoinedSeq(user)))
            yield break;
        var leave = erase.Keeps(GainedRights.Invitation) ? default : Leave(user);
        if (leave.Event is { } left)
            yield return left;
        foreach (var later in leave.Then ?? [])
            yield return later;
        if (leave.Event is LeftEvent || Succession.Remembers(user))
            yield return new ErasedEvent(user);
    }

    private IEnumerable<RoomEvent> EraseConversationUser(EraseCommand erase)
    {
        var user = erase.User;
        if (!RoomKey.UsersOf(key).Contains(user))
            yield break;
        if (_blockers.Contains(user) && !erase.Keeps(GainedRights.Block))
            yield return new BlockedEvent(user, IsOff: true);
        yield return new ErasedEvent(user, erase.KeepsMembership(since: _lastMessageSeq) ? erase.UpTo : 0);
    }

    private RoomDecision Change(ChangeCommand change, RoomMember member) =>
        change.MessageSeq < ReadsFrom(member.User)
            ? RoomRefusal.NoSuchMessage
            : MessageChanges.Decide(change, member, _kind, _pinned, bots);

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
                // Report no change for a user who was neither a member nor invited. Otherwise any user could flood
                // another with notifications, by banning them repeatedly from a room of their own.
                return wasListed ? changes : [];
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
                return [SetMember(managed.Whom, _members[managed.Whom].Since, Moderation.RoleOf(managed.Act))];
        }
    }

    private MemberChange SetMember(string user, long since, RoomRole role)
    {
        _members[user] = new RoomMember(user, since, role);
        return new MemberChange(user, since, role);
    }

    private IReadOnlyList<MemberChange> Remove(string user, bool isVoluntary = false)
    {
        var successor = Succession.SuccessorOf(user);
        Succession.OnLeaving(user, isVoluntary);
        _invited.Remove(user);
        _members.Remove(user);
        return successor is null
            ? [MemberChange.Gone(user)]
            : [MemberChange.Gone(user), SetMember(successor.User, successor.Since, RoomRole.Owner)];
    }
}
