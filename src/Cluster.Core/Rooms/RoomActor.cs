using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Persistence;

namespace ActorCluster.Rooms;

/// <summary>The owner of a room: writes what <see cref="RoomMemory"/> decides, and only then answers and tells others.</summary>
/// <remarks>It decides on while it writes, so that a busy room's events share a commit. Each answer waits until all that it may rest on is written.</remarks>
internal abstract partial class RoomActor : UntypedPersistentActor
{
    /// <summary>Events between two snapshots.</summary>
    public const int SnapshotEvery = 1_000;

    /// <summary>So many events make a snapshot worth its while when a room moves or rests.</summary>
    public const int SnapshotWorthwhile = 250;

    private const int UnreadableMax = 10_000;
    private const int PendingMax = 16_384;

    private readonly string _room;
    private readonly string _called;
    private readonly RoomJournal _journal;
    private readonly RoomRetention _retention;
    private readonly int _since;
    private readonly TimeProvider _time;
    private readonly Action<StoredEvent> _committed;
    private readonly Action<string> _notice;
    private readonly RoomMemory _memory;
    private readonly Queue<PendingReply> _pending = new();
    private readonly RoomOutbox _outbox;
    private List<PendingReply> _unsure = [];
    private List<PendingReply> _comparing = [];
    private (long Seq, RoomSnapshot Content)? _snapshot;
    private CallSpans? _spans;
    private long _snapshotSeq;
    private int _members;
    private RoomFailure? _leaving;
    private bool _isSettling;

    /// <param name="room">Its key.</param>
    /// <param name="journal">Of all rooms.</param>
    /// <param name="retention">How long its history is kept.</param>
    /// <param name="time">For people and for time-outs.</param>
    /// <param name="notice">Told whose own list of rooms has changed by what somebody else did.</param>
    /// <param name="rules">Those of its kind, empty.</param>
    protected RoomActor(string room, RoomJournal journal, RoomRetention retention, TimeProvider time, Action<string> notice, IRoomRules rules)
    {
        _notice = notice;
        _outbox = new RoomOutbox(room, Context, time);
        _memory = new RoomMemory(rules);
        _called = RoomKey.Describe(room, asBeginning: true);
        (_room, _journal, _retention, _time, _committed, _since) = (room, journal, retention, time, Committed, journal.Losses);
        (PersistenceId, JournalPluginId, SnapshotPluginId) = (RoomJournal.IdOf(room), JournalSetup.Journal, JournalSetup.Snapshots);
        if (!journal.Unreadable.TryRemove(room, out var why)) return;
        // It only says so. Even an actor that recovers nothing asks the journal for its id, which would fail again.
        _leaving = new RoomFailure(HostFailure.Faulted, why);
        PersistenceId = RoomJournal.IdOf("\u0001unreadable");
    }

    /// <inheritdoc />
    public override string PersistenceId { get; }

    private bool IsWriting => _memory.Head > LastSequenceNr;

    /// <summary>The store may have lost what this room knows of it.</summary>
    private bool IsOutdated => _since != _journal.Losses;

    protected override void OnRecover(object message)
    {
        try
        {
            switch (message)
            {
                case SnapshotOffer offer:
                    _memory.Restore(offer.Snapshot as RoomSnapshot ?? throw Unknown(offer.Snapshot), offer.Metadata.SequenceNr);
                    _snapshotSeq = offer.Metadata.SequenceNr;
                    break;
                case RecoveryCompleted when _leaving is null && _memory.Head != LastSequenceNr:
                    Restart(); // The retention has moved its events into a snapshot since that was looked for.
                    break;
                case RecoveryCompleted:
                    _members = _memory.Members;
                    if (_snapshotSeq > 0) Retire(_snapshotSeq); // Most rooms save their snapshot as their last deed.
                    break;
                default:
                    _memory.Replay(message as StoredEvent ?? throw Unknown(message), LastSequenceNr);
                    break;
            }
        }
        catch (InvalidDataException cause) when (_leaving is null)
        {
            // It stays, to say so: a room that failed here would begin anew with each call.
            _leaving = new RoomFailure(HostFailure.Faulted, $"{_called} cannot be read at event {LastSequenceNr}: {cause.Message}");
            Log.Error("{0}", _leaving.Text);
        }
        catch (InvalidDataException)
        {
            // What follows on it cannot be read either.
        }
    }

    protected override void OnRecoveryFailure(Exception reason, object? message = null)
    {
        _journal.Health.Saw(reason);
        if (StoreErrors.Permanent(reason) is { } why && _journal.Unreadable.Count < UnreadableMax) _journal.Unreadable[_room] = why;
        Log.Debug("{0} waits for the store: {1}", _called, reason.Message); // The node says that the store is away, once for all rooms.
    }

    protected override void OnCommand(object message)
    {
        if (message is IRoomMessage && _leaving is null && IsOutdated) Restart();
        switch (message)
        {
            case RoomCall { Command: ChangeCommand or SayCommand { Files.Count: > 0 } } change when _leaving is null:
                Enqueue(change);
                break;
            case RoomCall call:
                Take(call, Sender);
                break;
            case RoomCallBundle bundle:
                foreach (var call in bundle.Calls) OnCommand(call);
                break;
            case Found found:
                Change(found);
                break;
            case RoomTyping typing when _leaving is null && _memory.Standing(typing.User).JoinedSeq > 0:
                _outbox.Broadcast(typing);
                break;
            case RoomQuestion question:
                if (Hindrance is { } why) Answer(Sender, new RoomAnswer(question.Number, null, null, why));
                else AnswerOnceSure(new PendingReply(_memory.Head, Sender, new RoomAnswer(question.Number, null, _memory.Standing(question.User, question.WithState))));
                break;
            case RoomListen { Stop: true }:
                _outbox.Unsubscribe(Sender);
                break;
            case Terminated gone: // Each push to a node that is no more would try to connect to it.
                _outbox.Unsubscribe(gone.ActorRef);
                break;
            case RoomListen when _leaving is null:
                _outbox.Subscribe(Sender);
                Sender.Tell(new RoomListening(_room, LastSequenceNr, _members));
                break;
            case RoomOutbox.FlushDue:
                _outbox.Flush();
                break;
            case Highest highest:
                Compare(highest);
                break;
            case SaveSnapshotSuccess saved:
                Retire(saved.Metadata.SequenceNr);
                break;
            case Retired { Seq: > 0 } retired:
                DeleteMessages(retired.Seq);
                break;
            case StopRoom:
                _isSettling = _leaving is null && !IsOutdated;
                _leaving ??= Moved;
                if (!IsWriting) Stop();
                break;
        }
    }

    protected override void OnPersistFailure(Exception cause, object @event, long sequenceNr)
    {
        if (!StoreErrors.IsUnfitText(cause))
        {
            Leave(cause is JournalConflictException ? Moved : FailureOf(cause));
            return;
        }

        // Messages are kept as bytes, so it was a name or a title. Those who shared its commit are only asked to come again.
        foreach (var pending in _pending.Where(o => o.WritesText)) Answer(pending.Asker, new RoomAnswer(pending.Answer.Number, null, null, FailureOf(cause)));
        Leave(Moved);
    }

    private static RoomFailure FailureOf(Exception ofStore)
    {
        var failure = HostException.OfStore(ofStore);
        return new RoomFailure(failure.Kind, failure.Message);
    }

    protected override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        // Its number is lost, and whatever followed would leave a gap in the room.
        Leave(new RoomFailure(HostFailure.Faulted, $"The event could not be written: {cause.Message}"));
        Context.Stop(Self);
    }

    /// <summary>Lets the room do something of its own accord.</summary>
    protected void Act(RoomCommand command)
    {
        if (_leaving is null && IsOutdated) Restart();
        if (_leaving is not null) return;
        var now = _time.GetUtcNow().ToUnixTimeMilliseconds();
        if (_memory.Act(command, now) is { } stored) Write(stored, now);
    }

    /// <summary>Why nothing is taken in now. A write that fails would end the room: while the store is away it begins none, and serves as soon as the store is back.</summary>
    private RoomFailure? Hindrance =>
        _leaving is not null ? _leaving
        : _journal.IsAway() ? new RoomFailure(HostFailure.StoreUnavailable, "The database is unavailable.")
        : _pending.Count + _unsure.Count + _comparing.Count >= PendingMax ? new RoomFailure(HostFailure.Busy, $"{_called} has {PendingMax} unanswered calls. Repeat it later.")
        : null;

    private RoomFailure Moved => new(HostFailure.Unavailable, $"{_called} is moving.");

    /// <param name="call">What is asked.</param>
    /// <param name="asker">Who waits for the answer.</param>
    /// <param name="message">With a change: the message's row.</param>
    private void Take(RoomCall call, IActorRef asker, StoredEvent? message = null)
    {
        if (call.Trace.Length > 0) (_spans ??= new()).Begin(asker, call);
        if (_leaving is null && IsOutdated) Restart();
        if (Hindrance is { } refusal)
        {
            Answer(asker, new RoomAnswer(call.Number, null, null, refusal));
            return;
        }
        var now = _time.GetUtcNow().ToUnixTimeMilliseconds();
        var turn = _memory.Take(call.Command, call.Id, call.After, now);
        var pending = new PendingReply(_memory.Head, asker, new RoomAnswer(call.Number, turn.Reply, null, turn.Failure));
        if (turn.Stored is { } stored)
        {
            _pending.Enqueue(pending with { WritesText = stored.Changes.Count > 0 || stored.Event is ManagedEvent or DataSetEvent or BlockedEvent });
            if (turn.Several is null) Write(stored, now, message);
            else foreach (var each in turn.Several) Write(each, now);
        }
        else if (turn.IsSure) AnswerOnceWritten(pending);
        else AnswerOnceSure(pending);
    }

    private void Write(StoredEvent stored, long nowUnixMs, StoredEvent? message = null)
    {
        // Taken now, saved once its newest event is written: a snapshot holds nothing that the journal lacks.
        if (_snapshot is null && _memory.Head - _snapshotSeq >= SnapshotEvery) _snapshot = (_memory.Head, _memory.Save(nowUnixMs));
        if (message is not null) stored = WithMessage(stored, message);
        else if (stored.Event is SaidEvent { Files: { Count: > 0 } files }) stored = stored with { Beside = [_journal.Files.Say(_room, _memory.Head, files)] };
        else if (_journal.Rows.With(_room, stored) is { Count: > 0 } beside) stored = stored with { Beside = beside };
        PersistAsync(stored, _committed);
    }

    /// <summary>Lets go of old events that a snapshot holds.</summary>
    private void Retire(long upTo)
    {
        if (_retention.IsSet) _journal.RetiredAsync(_room, upTo, _retention, _time.GetUtcNow()).PipeTo(Self, Self, seq => new Retired(seq), _ => new Retired(0));
    }

    private void Committed(StoredEvent stored)
    {
        _members = stored.Members!.Value;
        while (_pending.TryPeek(out var pending) && pending.Seq <= LastSequenceNr)
        {
            _pending.Dequeue();
            Answer(pending.Asker, pending.Answer);
        }
        _outbox.Publish(stored, LastSequenceNr);
        foreach (var change in stored.Changes)
            if (change.User.Length > 0 && change.User != stored.Event.User) _notice(change.User);
        if (stored.Dropped.Count > 0) _journal.Files.Drop(stored.Dropped);
        if (_snapshot is { } taken && taken.Seq == LastSequenceNr)
        {
            SaveSnapshot(taken.Content);
            (_snapshot, _snapshotSeq) = (null, taken.Seq);
        }
        if (_leaving is not null && !IsWriting) Stop();
        else FindNext();
    }

    /// <summary>Answers once all that was decided before is written.</summary>
    private void AnswerOnceWritten(PendingReply pending)
    {
        if (pending.Seq <= LastSequenceNr) Answer(pending.Asker, pending.Answer);
        else _pending.Enqueue(pending);
    }

    /// <summary>Another node may have taken the room over without this one's knowing: memory is believed only once the journal's newest event, read after the question, is known here.</summary>
    private void AnswerOnceSure(PendingReply pending)
    {
        _unsure.Add(pending);
        if (_comparing.Count == 0) AskHighest();
    }

    private void AskHighest()
    {
        (_comparing, _unsure) = (_unsure, _comparing);
        var (committed, snapshot) = (LastSequenceNr, _snapshotSeq); // Both may overtake the answer.
        _journal.HighestAsync(_room).PipeTo(Self, Self, seq => new Highest(committed, snapshot, seq, null), cause => new Highest(committed, snapshot, 0, cause));
    }

    private void Compare(Highest read)
    {
        if (_leaving is not null) return; // All have been told.
        if (read.Cause is not null)
        {
            var away = FailureOf(read.Cause);
            foreach (var pending in _comparing) Answer(pending.Asker, pending.Answer with { Reply = null, Standing = null, Failure = away });
        }
        else if (read.Seq < read.Snapshot)
        {
            // The next life would read the same snapshot: to say so ends the matter, to begin anew would never.
            Leave(new RoomFailure(HostFailure.Faulted, $"{_called} has a snapshot of event {read.Snapshot}, but its journal ends at {read.Seq}: the database has lost events."));
            Log.Error("{0}", _leaving!.Text);
            Self.Tell(StopRoom.Instance);
            return;
        }
        else if (read.Seq < read.Committed || read.Seq > _memory.Head)
        {
            Restart();
            return;
        }
        else
        {
            // An event that is being written here may as well be another owner's: then the write fails, and nobody is answered.
            foreach (var pending in _comparing) AnswerOnceWritten(pending with { Seq = Math.Max(pending.Seq, read.Seq) });
        }
        _comparing.Clear();
        if (_unsure.Count > 0) AskHighest();
    }

    private void Restart()
    {
        Leave(Moved);
        Self.Tell(StopRoom.Instance); // Behind what waits, which is told to come again.
    }

    /// <summary>Tells everybody who waits why there is no answer, after the shard: what they repeat at once must find the next life of this room.</summary>
    private void Leave(RoomFailure why)
    {
        _leaving = why;
        Context.Parent.Tell(new Passivate(StopRoom.Instance));
        foreach (var pending in _pending.Concat(_comparing).Concat(_unsure)) Answer(pending.Asker, new RoomAnswer(pending.Answer.Number, null, null, why));
        RefuseChanges(why);
        _pending.Clear();
        _comparing.Clear();
        _unsure.Clear();
        _outbox.Flush();
    }

    private void Stop()
    {
        foreach (var pending in _comparing.Concat(_unsure)) Answer(pending.Asker, new RoomAnswer(pending.Answer.Number, null, null, _leaving));
        RefuseChanges(_leaving!);
        _outbox.Flush();
        // The next owner is to have little to read.
        if (_isSettling && _memory.Head - _snapshotSeq >= SnapshotWorthwhile) SaveLast();
        Context.Stop(Self);
    }

    /// <summary>Past the snapshot store, whose answer would be a dead letter. If the write fails, the next owner replays more.</summary>
    private void SaveLast()
    {
        var now = _time.GetUtcNow();
        var statements = _journal.Snapshots.Replace(
            PersistenceId, _memory.Head, now.UtcDateTime, RoomWire.Stored(_memory.Save(now.ToUnixTimeMilliseconds())));
        _ = JournalStore.Of(Context.System).WriteAsync(new StatementWork(statements, CancellationToken.None));
    }

    private void Answer(IActorRef asker, RoomAnswer answer)
    {
        _outbox.Answer(asker, answer);
        _spans?.End(asker, answer);
    }

    private static InvalidDataException Unknown(object message) => new($"{(message as UnknownWire)?.Manifest ?? message.GetType().Name} is of a newer release; update this node.");

    /// <summary>An answer that waits for event <paramref name="Seq"/> to be written.</summary>
    private readonly record struct PendingReply(long Seq, IActorRef Asker, RoomAnswer Answer, bool WritesText = false);

    /// <summary>The journal's newest event, and this room's when the question was put.</summary>
    private sealed record Highest(long Committed, long Snapshot, long Seq, Exception? Cause) : INoSerializationVerificationNeeded, IDeadLetterSuppression;

    /// <summary>Events up to this one may go.</summary>
    private sealed record Retired(long Seq) : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
