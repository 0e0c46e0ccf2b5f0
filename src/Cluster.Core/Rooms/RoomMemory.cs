using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Persistence;

namespace ActorCluster.Rooms;

/// <summary>What a room makes of a call.</summary>
/// <param name="Stored">The effect, to be written before anybody is answered; null for none.</param>
/// <param name="Reply">The answer, null where there is a failure.</param>
/// <param name="Failure">Why there is none.</param>
/// <param name="IsSure">The answer stays true whatever another owner of the room may have written meanwhile.</param>
internal readonly record struct RoomTurn(
    StoredEvent? Stored,
    RoomReply? Reply,
    EntityFailure? Failure = null,
    bool IsSure = false
)
{
    /// <summary>All events of a decision that has several, in order; otherwise null.</summary>
    public IReadOnlyList<StoredEvent>? Several { get; init; }
}

/// <summary>
/// What a room's owner holds in memory: the room, the commands that it has executed, and how far both are. Knows no actor, clock
/// or store.
/// </summary>
/// <remarks>
/// Not thread-safe. It runs ahead of the journal: whoever uses it answers nobody before <see cref="Head"/> as of that turn is
/// written.
/// </remarks>
/// <param name="rules">Of the room, empty.</param>
internal sealed class RoomMemory(IRoomRules rules) : IEntityMemory
{
    private readonly IRoomRules _room = rules;
    private readonly CommandWindow _window = new();
    private long _messages;
    private long _headAt;

    /// <summary>Sequence of the newest event.</summary>
    public long Head { get; private set; }

    /// <summary>How many members there are.</summary>
    public int Members => _room.Members;

    /// <summary>As <see cref="SnapshotRule"/> counts it.</summary>
    public int Size => Members + _window.Count;

    /// <summary>Decides on a call and takes its effect in.</summary>
    public RoomTurn Take(RoomCommand command, CommandId id, long after, long nowUnixMs)
    {
        var turn = Decide(command, id, after, nowUnixMs);
        return
            command is JoinCommand
            && turn.Reply is { Refusal: RoomRefusal.None } joined
            && _room.ReadsFrom(command.User) is > 1 and var first
            ? turn with
            {
                Reply = joined with { ReadsFrom = first },
            }
            : turn;
    }

    public bool IsEarly(CommandId id, long after) => _window.IsEarly(id, after);

    void IEntityMemory.Replay(object stored, long seq) =>
        Replay(stored as StoredEvent ?? throw JournalEvent.Unknown(stored), seq);

    bool IEntityMemory.TryRestore(object snapshot, long seq)
    {
        Restore(snapshot as RoomSnapshot ?? throw JournalEvent.Unknown(snapshot), seq);
        return true;
    }

    IReplacesOlder IEntityMemory.Save(long nowUnixMs) => Save(nowUnixMs);

    private RoomTurn Decide(RoomCommand command, CommandId id, long after, long nowUnixMs)
    {
        var isOvertaken = false;
        switch (_window.Find(id, out var executed))
        {
            case CommandKnowledge.Retry when after != IRoomHost.Unordered && !IsRetry(command, executed):
                return new RoomTurn(
                    null,
                    null,
                    new EntityFailure(HostFailure.IdUsed, WhyUsed(command, executed)),
                    IsSure: true
                );
            case CommandKnowledge.Retry:
                // Whether he is still a member must be sure: it opens the room's stream to him.
                return command is JoinCommand or CreateCommand
                    ? new RoomTurn(
                        null,
                        new RoomReply(RoomRefusal.None, executed.Seq, executed.Count)
                        {
                            Since = _room.JoinedSeq(command.User),
                        }
                    )
                    : new RoomTurn(null, new RoomReply(RoomRefusal.None, executed.Seq, executed.Count), IsSure: true);
            case CommandKnowledge.TooOld:
                return TooOld(id);
            case CommandKnowledge.Overtaken:
                isOvertaken = after != IRoomHost.Unordered;
                break;
        }
        if (IsEarly(id, after))
            return new RoomTurn(
                null,
                null,
                new EntityFailure(
                    HostFailure.OutOfOrder,
                    $"The room has not handled command {after}, which comes before {id.Sequence}. Repeat both in order."
                )
            );
        var decision = command is FilteredCommand ? RoomRefusal.Filtered : _room.Decide(command, nowUnixMs);
        if (decision.Event is not { } happened)
        {
            _window.NoteHandled(id);
            return new RoomTurn(null, WithoutEffect(decision), IsSure: decision.Refusal == RoomRefusal.TextTooLong);
        }
        if (isOvertaken)
            return TooOld(id);
        if (decision.Refusal != RoomRefusal.None)
        {
            _window.NoteHandled(id);
            return new RoomTurn(Record(happened, default, 0, nowUnixMs), WithoutEffect(decision));
        }
        if (decision is { First: null, Then: null or [] })
            return new RoomTurn(
                Record(happened, id, command.Fingerprint, nowUnixMs),
                new RoomReply(RoomRefusal.None, Head, Members)
            );

        List<StoredEvent> all = decision.First is { } first ? [Record(first, default, 0, nowUnixMs)] : [];
        var stored = Record(happened, id, command.Fingerprint, nowUnixMs);
        var seq = Head;
        all.AddRange([stored, .. (decision.Then ?? []).Select(later => Record(later, default, 0, nowUnixMs))]);
        return new RoomTurn(stored, new RoomReply(RoomRefusal.None, seq, Members) { Head = Head }) { Several = all };
    }

    /// <summary>
    /// Without a fingerprint, a retry cannot be told from another message. A connection never uses a number twice, so its message counts as
    /// the retry, while a key is rejected. The former engine kept no fingerprints of joins and leaves: those count if their effect holds.
    /// </summary>
    private bool IsRetry(RoomCommand command, ExecutedCommand executed) =>
        executed.Mark != 0
            ? executed.Mark == command.Fingerprint
            : !command.HasKey
                && command switch
                {
                    SayCommand or FilteredCommand => true,
                    CreateCommand or JoinCommand => _room.JoinedSeq(command.User) == executed.Seq,
                    LeaveCommand => _room.JoinedSeq(command.User) == 0,
                    _ => false,
                };

    private static string WhyUsed(RoomCommand command, ExecutedCommand executed) =>
        !command.HasKey
            ? $"Command {executed.Sequence} was another one. This client shares its token with a second one; reconnect without the token."
        : executed.Mark != 0 ? "This idempotency key was used for another request. Give each request a key of its own."
        : $"This idempotency key was used for item {executed.Seq}, which has been edited or deleted since. A new request needs a new key.";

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

    /// <summary>What the room does of its own accord; null for nothing.</summary>
    public StoredEvent? Act(RoomCommand command, long nowUnixMs) =>
        _room.Decide(command, nowUnixMs).Event is { } happened ? Record(happened, default, 0, nowUnixMs) : null;

    /// <summary>What it says of a user.</summary>
    public MembershipStatus Standing(string user, bool withState = false, StatePart part = default) =>
        new(_room.JoinedSeq(user), Head, Members, withState ? _room.StateFor(user, part) : null)
        {
            ReadsFrom = _room.ReadsFrom(user),
            IsClosed = _room.IsClosed,
            ReadsAfterEnd = _room.ReadsAfterEnd(user),
            HeadAt = _headAt,
        };

    /// <summary>Takes a row of the journal in.</summary>
    /// <exception cref="InvalidDataException">Rows before it are missing.</exception>
    public void Replay(StoredEvent stored, long seq)
    {
        if (seq != Head + 1)
            throw new InvalidDataException($"Event {Head + 1} is missing, {seq} follows.");
        Apply(stored.Event, seq, stored.Command, stored.Mark, stored.AtUnixMs);
        _messages = stored.Messages ?? _messages;
    }

    /// <summary>All of it, as of <see cref="Head"/>.</summary>
    public RoomSnapshot Save(long nowUnixMs)
    {
        _window.Expire(nowUnixMs);
        return _room.Save(_window.Save()) with { Messages = _messages };
    }

    /// <summary>Takes a snapshot into a fresh memory.</summary>
    public void Restore(RoomSnapshot snapshot, long seq)
    {
        _room.Restore(snapshot);
        _window.Restore(snapshot.Clients);
        (Head, _messages) = (seq, snapshot.Messages);
    }

    private StoredEvent Record(RoomEvent happened, CommandId id, uint mark, long nowUnixMs)
    {
        var changes = Apply(happened, Head + 1, id, mark, nowUnixMs);
        return new StoredEvent(happened, nowUnixMs, id, Members)
        {
            Messages = _messages,
            Mark = mark,
            Changes = changes,
        };
    }

    private IReadOnlyList<MemberChange> Apply(RoomEvent happened, long seq, CommandId id, uint mark, long atUnixMs)
    {
        var changes = _room.Apply(happened, seq);
        Head = seq;
        _headAt = atUnixMs;
        if (happened is SaidEvent)
            _messages++;
        else if (happened is ChangedEvent { RemovesText: true } changed)
            _window.Unmark(changed.Of);
        if (id != default)
            _window.NoteExecuted(id, seq, Members, atUnixMs, mark);
        return changes;
    }

    private static RoomTurn TooOld(CommandId id) => new(null, null, CommandWindow.TooOld(id));
}
