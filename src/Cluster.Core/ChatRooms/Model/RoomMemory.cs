using ActorCluster.Entities;
using ActorCluster.Persistence;

namespace ActorCluster.ChatRooms;

/// <summary>The outcome of a call to a room.</summary>
/// <param name="Stored">The event, which must be committed before the reply is sent; null for none.</param>
/// <param name="Reply">The reply; null if there is a failure.</param>
/// <param name="Failure">The reason why there is no reply; otherwise null.</param>
/// <param name="NeedsNoConfirmation">
/// Whether the reply is valid even if another node has taken the room over. Any other reply without an event waits for
/// a <see cref="Confirmation"/>, a read of the journal which shows that this memory is current.
/// </param>
internal readonly record struct RoomTurn(
    StoredEvent? Stored,
    RoomReply? Reply,
    EntityFailure? Failure = null,
    bool NeedsNoConfirmation = false
)
{
    /// <summary>All events of a decision that has several, in order; otherwise null.</summary>
    public IReadOnlyList<StoredEvent>? AllEvents { get; init; }
}

/// <summary>
/// The in-memory state of a room's actor: the room's rules, the commands that it has executed, and its newest sequence
/// number. It depends on no actor, clock or database.
/// </summary>
/// <remarks>
/// Not thread-safe. Events are applied here before they are committed to the journal. So the actor must not send a
/// reply until the events up to the <see cref="Head"/> of that decision are committed.
/// </remarks>
/// <param name="rules">The room's rules, in their initial state.</param>
internal sealed class RoomMemory(IRoomRules rules) : IEntityMemory
{
    private readonly IRoomRules _room = rules;
    private CommandWindow _window = new();
    private EventlessReplies? _eventless;

    /// <summary>The replies without an effect that <see cref="_eventless"/> does not keep, by their call.</summary>
    private RecentResults<RoomReply>? _byCall;
    private long _messageCount;
    private long _headAt;
    private long _createdAt;

    /// <summary>The sequence number of the newest event.</summary>
    public long Head { get; private set; }

    /// <summary>The number of members.</summary>
    public int Members => _room.Members;

    /// <inheritdoc />
    public int Size => Members + _window.Count;

    /// <summary>Decides on a command, and applies its events.</summary>
    /// <remarks>
    /// A node resends a call whose reply is slow, with the same <paramref name="callNumber"/>. If the first copy had no
    /// effect, the later one has none either, because the caller may already have that reply.
    /// </remarks>
    public RoomTurn Handle(RoomCommand command, CommandId id, long after, long nowUnixMs, long? callNumber = null)
    {
        var turn = Decide(command, id, after, nowUnixMs, callNumber);
        if (command is not (JoinCommand or CreateCommand) || turn.Reply is not { Refusal: RoomRefusal.None } joined)
            return turn;
        var firstReadable = _room.ReadsFrom(command.User);
        return firstReadable > 1 || _room.SharesHistory
            ? turn with
            {
                Reply = joined with { ReadsFrom = firstReadable },
            }
            : turn;
    }

    public bool IsEarly(CommandId id, long after) => _window.IsEarly(id, after);

    void IEntityMemory.Replay(object stored, long seq) =>
        Replay(stored as StoredEvent ?? throw JournalEvent.UnknownRowError(stored), seq);

    bool IEntityMemory.TryRestore(object snapshot, long seq)
    {
        Restore(snapshot as RoomSnapshot ?? throw JournalEvent.UnknownRowError(snapshot), seq);
        return true;
    }

    IReplacingSnapshot IEntityMemory.Save(long nowUnixMs) => Save(nowUnixMs);

    private RoomTurn Decide(RoomCommand command, CommandId id, long after, long nowUnixMs, long? callNumber)
    {
        var isOvertaken = false;
        switch (_window.Find(id, out var executed))
        {
            case CommandLookupResult.Retry when after != EntityCall.Unordered && !IsRetry(command, executed):
                return new RoomTurn(
                    null,
                    null,
                    new EntityFailure(CallFailure.IdUsed, DescribeReusedId(command, executed)),
                    NeedsNoConfirmation: true
                );
            case CommandLookupResult.Retry:
                return ReplyToRetry(command, executed);
            case CommandLookupResult.TooOld:
                return TooOld(id);
            case CommandLookupResult.Overtaken:
                isOvertaken = after != EntityCall.Unordered;
                break;
        }
        if (IsEarly(id, after))
            return OutOfOrder(id, after);

        var decision = command switch
        {
            FilteredCommand => RoomRefusal.Filtered,
            _ when IsForEarlierRoom(command) => RoomRefusal.NotInRoom,
            _ => _room.Decide(command, nowUnixMs),
        };
        // This comes last, so that only a user who may write learns what a room holds.
        if (decision.Refusal == RoomRefusal.None && RepliesToNothing(command))
            decision = RoomRefusal.NoSuchMessage;
        var earlier = _eventless?.Find(id, command) ?? (callNumber is { } known ? _byCall?.Find(id, known) : null);
        // The reply to a join opens a stream, so it must describe the current membership.
        if (earlier is not null && (command is not JoinCommand || decision.Event is not null))
            return new RoomTurn(null, earlier with { Since = _room.JoinedSeq(command.User) });
        if (decision.Event is not { } roomEvent)
        {
            _window.RecordHandled(id);
            var reply = WithoutEffect(decision);
            if (reply.Refusal == RoomRefusal.None && after != EntityCall.Unordered && !command.HasIdempotencyKey)
                (_eventless ??= new()).Add(id, command, reply);
            else
                KeepForCopies(reply);
            return new RoomTurn(null, reply, NeedsNoConfirmation: decision.Refusal == RoomRefusal.TextTooLong);
        }
        if (isOvertaken)
            return TooOld(id);
        if (decision.Refusal != RoomRefusal.None)
        {
            _window.RecordHandled(id);
            return new RoomTurn(Record(roomEvent, default, 0, nowUnixMs), KeepForCopies(WithoutEffect(decision)));
        }
        return RecordAccepted(decision, roomEvent, id, command.Fingerprint, nowUnixMs);

        RoomReply KeepForCopies(RoomReply reply)
        {
            if (callNumber is { } number)
                (_byCall ??= new()).Add(id, number, reply, nowUnixMs);
            return reply;
        }
    }

    /// <summary>A thread goes on although its first message was deleted or has expired.</summary>
    private bool RepliesToNothing(RoomCommand command) =>
        command is SayCommand say && (say.RepliesToOtherEvent || Math.Max(say.Reply, say.Answers) > Head);

    private bool IsForEarlierRoom(RoomCommand command)
    {
        var wasDeleted = command.Seen > 0 && command.Seen <= _room.DeletedSeq;
        var wasLost = command.SeenAt > 0 && command.SeenAt < _createdAt;
        return (wasDeleted || wasLost) && Head > _room.DeletedSeq;
    }

    private RoomTurn ReplyToRetry(RoomCommand command, ExecutedCommand executed)
    {
        var reply = new RoomReply(RoomRefusal.None, executed.Seq, executed.Count);
        // The reply to a join opens the room's stream, so the journal must confirm that the user is still a member.
        return command is JoinCommand or CreateCommand
            ? new RoomTurn(null, reply with { Since = _room.JoinedSeq(command.User) })
            : new RoomTurn(null, reply, NeedsNoConfirmation: true);
    }

    /// <summary>
    /// Applies the events of an accepted command. Only the decision's main event carries the command's id.
    /// </summary>
    private RoomTurn RecordAccepted(
        RoomDecision decision,
        RoomEvent roomEvent,
        CommandId id,
        uint fingerprint,
        long nowUnixMs
    )
    {
        if (decision is { First: null, Then: null or [] })
            return new RoomTurn(
                Record(roomEvent, id, fingerprint, nowUnixMs),
                new RoomReply(RoomRefusal.None, Head, Members)
            );

        List<StoredEvent> all = decision.First is { } first ? [Record(first, default, 0, nowUnixMs)] : [];
        var stored = Record(roomEvent, id, fingerprint, nowUnixMs);
        var seq = Head;
        all.AddRange([stored, .. (decision.Then ?? []).Select(later => Record(later, default, 0, nowUnixMs))]);
        return new RoomTurn(stored, new RoomReply(RoomRefusal.None, seq, Members) { Head = Head }) { AllEvents = all };
    }

    /// <summary>
    /// Returns whether a command is a retry of the executed command with the same id, normally by comparing their
    /// fingerprints.
    /// </summary>
    /// <remarks>
    /// The stored fingerprint is missing if the message was edited or deleted since, or if an upgrade has taken the
    /// event over. A command with an idempotency key then does not count as a
    /// retry, because its caller may have reused the key. A connection never reuses a command number, so its message
    /// counts as a retry, and so does its join or leave if the effect still holds.
    /// </remarks>
    private bool IsRetry(RoomCommand command, ExecutedCommand executed)
    {
        // A stored event of the application's own call may have a fingerprint without the user.
        if (executed.Fingerprint != 0)
            return executed.Fingerprint == command.Fingerprint
                || (
                    executed.Fingerprint == command.ContentFingerprint
                    && command.FingerprintAsSent == command.FingerprintWithUser
                );
        if (command.HasIdempotencyKey)
            return false;
        return command switch
        {
            SayCommand or FilteredCommand => true,
            CreateCommand or JoinCommand => _room.JoinedSeq(command.User) == executed.Seq,
            LeaveCommand => _room.JoinedSeq(command.User) == 0,
            _ => false,
        };
    }

    private static string DescribeReusedId(RoomCommand command, ExecutedCommand executed)
    {
        if (!command.HasIdempotencyKey)
            return $"Command number {executed.Sequence} was already used for another command. "
                + "This client shares its token with another client; reconnect without the token.";
        if (executed.Fingerprint != 0)
            return "This idempotency key was used for another request. Give each request a key of its own.";
        return $"This idempotency key was used for item {executed.Seq}, which has been edited or deleted since. "
            + "A new request needs a new key.";
    }

    private RoomReply WithoutEffect(RoomDecision decision) =>
        new(decision.Refusal, decision.KnownSeq, Members)
        {
            Head = Head,
            Starts = decision.Starts,
            Remark =
                decision.IsHostAway ? ReplyRemark.HostAway
                : decision.KnownSeq > 0 ? ReplyRemark.AlreadyIn
                : ReplyRemark.None,
        };

    /// <inheritdoc cref="IRoomRules.MayType" />
    public bool MayType(string user) => _room.MayType(user);

    /// <summary>
    /// Decides on a command that the room issues itself, and applies its event. Returns null if there is no event.
    /// </summary>
    public StoredEvent? HandleOwn(RoomCommand command, long nowUnixMs) =>
        _room.Decide(command, nowUnixMs).Event is { } roomEvent ? Record(roomEvent, default, 0, nowUnixMs) : null;

    /// <summary>Applies an event that was decided on elsewhere.</summary>
    public StoredEvent Append(RoomEvent roomEvent, long atUnixMs) => Record(roomEvent, default, 0, atUnixMs);

    /// <summary>Returns a user's membership status.</summary>
    public MembershipStatus StatusOf(string user, bool withState = false, StatePart part = default) =>
        new(_room.JoinedSeq(user), Head, Members, withState ? _room.StateFor(user, part) : null)
        {
            ReadsFrom = _room.ReadsFrom(user),
            IsClosed = _room.IsClosed,
            DeletedSeq = _room.DeletedSeq,
            ReadsAfterEnd = _room.ReadsAfterEnd(user),
            HeadAt = _headAt,
        };

    /// <summary>Applies an event from the journal.</summary>
    /// <exception cref="InvalidDataException">Earlier events are missing.</exception>
    public void Replay(StoredEvent stored, long seq)
    {
        if (seq != Head + 1)
            throw new InvalidDataException($"Event {Head + 1} is missing from the journal; the next event is {seq}.");
        Apply(stored.Event, seq, stored.Command, stored.Fingerprint, stored.AtUnixMs);
        _messageCount = stored.Messages ?? _messageCount;
    }

    /// <summary>Returns a snapshot as of <see cref="Head"/>.</summary>
    public RoomSnapshot Save(long nowUnixMs)
    {
        _window.Expire(nowUnixMs);
        return _room.Save(_window.Save()) with { Messages = _messageCount, CreatedAt = _createdAt };
    }

    /// <summary>Loads a snapshot into an empty memory.</summary>
    public void Restore(RoomSnapshot snapshot, long seq)
    {
        _room.Restore(snapshot);
        _window.Restore(snapshot.Clients);
        Head = seq;
        _messageCount = snapshot.Messages;
        _createdAt = snapshot.CreatedAt;
    }

    private StoredEvent Record(RoomEvent roomEvent, CommandId id, uint fingerprint, long nowUnixMs)
    {
        var changes = Apply(roomEvent, Head + 1, id, fingerprint, nowUnixMs);
        return new StoredEvent(roomEvent, nowUnixMs, id, Members)
        {
            Messages = _messageCount,
            Fingerprint = fingerprint,
            Changes = changes,
        };
    }

    private IReadOnlyList<MemberChange> Apply(
        RoomEvent roomEvent,
        long seq,
        CommandId id,
        uint fingerprint,
        long atUnixMs
    )
    {
        var changes = _room.Apply(roomEvent, seq);
        Head = seq;
        _headAt = atUnixMs;
        _createdAt = roomEvent is CreatedEvent ? atUnixMs : Math.Min(_createdAt, atUnixMs);
        if (roomEvent is SaidEvent)
            _messageCount++;
        else if (roomEvent is ChangedEvent { RemovesText: true } changed)
            _window.ForgetFingerprint(changed.MessageSeq);
        else if (roomEvent is RoomDeletedEvent)
            _window = new();
        if (id != default)
            _window.RecordExecuted(id, seq, Members, atUnixMs, fingerprint);
        return changes;
    }

    private static RoomTurn TooOld(CommandId id) => new(null, null, CommandWindow.TooOld(id));

    private static RoomTurn OutOfOrder(CommandId id, long after)
    {
        var text = $"The room has not handled command {after}, which comes before {id.Sequence}. Retry both in order.";
        return new RoomTurn(null, null, new EntityFailure(CallFailure.OutOfOrder, text));
    }
}
