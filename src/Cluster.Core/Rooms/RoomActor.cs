using ActorCluster.Entities;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;

namespace ActorCluster.Rooms;

/// <summary>The owner of a room: writes what <see cref="RoomMemory"/> decides, and only then answers and tells others.</summary>
/// <remarks>
/// It decides on while it writes, so that a busy room's events share a commit. Each answer waits until all that it may rest on is written. Its rows
/// are those of Akka.Persistence, but it is no persistent actor: that costs six more messages for each write, and three queries for each
/// room that wakes.
/// </remarks>
internal abstract partial class RoomActor : UntypedActor
{
    private const int PendingMax = 16_384;

    private readonly string _room;
    private readonly string _id;
    private readonly RoomOwnerSetup _setup;
    private readonly RoomJournal _journal;
    private readonly int _since;
    private readonly RoomMemory _memory;
    private readonly Queue<PendingReply> _pending = new();
    private readonly EntityOutbox _outbox;
    private readonly ConversationNotices? _conversation;
    private List<PendingReply> _unsure = [];
    private List<PendingReply> _comparing = [];
    private CallSpans? _spans;
    private int _members;
    private EntityFailure? _leaving;
    private bool _isStopping;
    private bool _isSettling;

    /// <param name="room">Its key.</param>
    /// <param name="setup">What all rooms of this node share.</param>
    /// <param name="rules">Those of its kind, empty.</param>
    protected RoomActor(string room, RoomOwnerSetup setup, IRoomRules rules)
    {
        (_room, _id, _setup, _journal, _since) = (room, RoomJournal.IdOf(room), setup, setup.Journal, setup.Journal.Losses);
        _outbox = new EntityOutbox(room, Context, setup.Post, setup.Time);
        _memory = new RoomMemory(rules);
        _conversation = ConversationNotices.Of(room, setup, _store);
    }

    private string Called => RoomKey.Describe(_room, asBeginning: true);

    private long NowUnixMs => _setup.Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The store may have lost what this room knows of it.</summary>
    private bool IsOutdated => _since != _journal.Losses;

    protected sealed override void OnReceive(object message)
    {
        switch (message)
        {
            case LocateEntity locate:
                if (_setup.Post.Self is { } node) Sender.Tell(new EntityLocated(locate.Room), node);
                return;
            case RoomLoad load:
                Recover(load);
                break;
            case not StopEntity when _waiting is not null:
                AwaitRecovery(message);
                return;
            default:
                OnCommand(message, Sender);
                break;
        }
        WriteWhatWaits();
        _outbox.Flush();
    }

    protected override void PostStop()
    {
        _stopped.Cancel();
        _outbox.Close();
    }

    /// <summary>Called once the room is recovered, or has failed to.</summary>
    protected virtual void OnCommand(object message, IActorRef sender)
    {
        if (message is IEntityMessage && _leaving is null && IsOutdated) Restart();
        switch (message)
        {
            case RoomCall { Command: ChangeCommand or SayCommand { Files.Count: > 0 } } change when _leaving is null:
                Enqueue(change, sender);
                break;
            case RoomCall call:
                Take(call, sender);
                break;
            case Written:
                Committed();
                break;
            case EntityCallBundle bundle:
                foreach (var call in bundle.Calls) OnCommand(call, sender);
                break;
            case Found found:
                Change(found);
                break;
            case RoomTyping typing when _leaving is null && _memory.MayType(typing.User):
                _outbox.Broadcast(typing);
                break;
            case RoomQuestion question when Hindrance is { } why:
                Answer(sender, new EntityAnswer(question.Number, null, null, why));
                break;
            case RoomQuestion question:
                var standing = _memory.Standing(question.User, question.WithState);
                AnswerOnceSure(new PendingReply(_memory.Head, sender, new EntityAnswer(question.Number, null, standing)));
                break;
            case EntitySubscribe { Stop: true }:
                _outbox.Unsubscribe(sender);
                break;
            case Terminated gone: // Each push to a node that is no more would try to connect to it.
                _outbox.Unsubscribe(gone.ActorRef);
                break;
            case EntitySubscribe when _leaving is null:
                _outbox.Subscribe(sender, new EntitySubscribed(_room, _committed, _members));
                break;
            case Highest highest:
                Compare(highest);
                break;
            case StopEntity:
                _isSettling |= _leaving is null && !IsOutdated && _waiting is null;
                _leaving ??= Moved;
                _isStopping = true;
                if (!IsWriting) Stop();
                break;
        }
    }

    private static EntityFailure FailureOf(Exception ofStore)
    {
        var failure = HostException.OfStore(ofStore);
        return new EntityFailure(failure.Kind, failure.Message);
    }

    /// <summary>Lets the room do something of its own accord.</summary>
    protected void Act(RoomCommand command)
    {
        if (_leaving is null && IsOutdated) Restart();
        if (_leaving is not null) return;
        var now = NowUnixMs;
        if (_memory.Act(command, now) is { } stored) Write(stored, now);
    }

    /// <summary>Why nothing is taken in now. A write that fails would end the room: while the store is away it begins none, and serves as soon as the store is back.</summary>
    private EntityFailure? Hindrance =>
        _leaving is not null ? _leaving
        : _journal.IsAway() ? new EntityFailure(HostFailure.StoreUnavailable, "The database is unavailable.")
        : _pending.Count + _unsure.Count + _comparing.Count >= PendingMax
            ? new EntityFailure(HostFailure.Busy, $"{Called} has {PendingMax} unanswered calls. Repeat it later.")
        : null;

    private EntityFailure Moved => new(HostFailure.Unavailable, $"{Called} is moving.");

    /// <param name="call">What is asked.</param>
    /// <param name="asker">Who waits for the answer.</param>
    /// <param name="message">With a change: the message's row.</param>
    private void Take(RoomCall call, IActorRef asker, StoredEvent? message = null)
    {
        if (call.Trace.Length > 0) (_spans ??= new()).Begin(asker, call);
        if (_leaving is null && IsOutdated) Restart();
        if (Hindrance is { } refusal)
        {
            Answer(asker, new EntityAnswer(call.Number, null, null, refusal));
            return;
        }
        var now = NowUnixMs;
        var turn = _memory.Take(call.Command, call.Id, call.After, now);
        _conversation?.Decided(call.Command, _memory.Head);
        var pending = new PendingReply(_memory.Head, asker, new EntityAnswer(call.Number, turn.Reply, null, turn.Failure));
        if (turn.Stored is { } stored)
        {
            _pending.Enqueue(pending with { WritesText = stored.Changes.Count > 0 || stored.Event is ManagedEvent or DataSetEvent or BlockedEvent });
            if (turn.Several is null) Write(stored, now, message);
            else foreach (var each in turn.Several) Write(each, now);
        }
        else if (turn.IsSure) AnswerOnceWritten(pending);
        else AnswerOnceSure(turn.Failure?.Kind == HostFailure.OutOfOrder ? pending with { Early = call } : pending);
    }

    /// <summary>Answers once all that was decided before is written.</summary>
    private void AnswerOnceWritten(PendingReply pending)
    {
        if (pending.Seq <= _committed) Answer(pending.Asker, pending.Answer);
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
        var (committed, snapshot) = (_committed, _snapshotSeq); // Both may overtake the answer.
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
            Leave(new EntityFailure(
                HostFailure.Faulted, $"{Called} has a snapshot of event {read.Snapshot}, but its journal ends at {read.Seq}: the database has lost events."));
            Context.GetLogger().Error("{0}", _leaving!.Text);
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
            foreach (var pending in _comparing) AnswerOnceWritten(pending with { Seq = Math.Max(pending.Seq, read.Seq), Answer = Current(pending) });
        }
        _comparing.Clear();
        if (_unsure.Count > 0) AskHighest();
    }

    /// <summary>A caller gives up a call that is out of order if the one before it has its answer, so that must still be true when it is said.</summary>
    private EntityAnswer Current(PendingReply pending) => pending.Early is { } call && !_memory.IsEarly(call.Id, call.After)
        ? pending.Answer with { Failure = new EntityFailure(HostFailure.Unavailable, $"{Called} got the command before the one that it follows.") }
        : pending.Answer;

    private void Restart() => Leave(Moved);

    /// <summary>Tells everybody who waits why there is no answer, after the shard: what they repeat at once must find the next life of this room.</summary>
    private void Leave(EntityFailure why)
    {
        _leaving = why;
        Context.Parent.Tell(new Passivate(StopEntity.Instance));
        Self.Tell(StopEntity.Instance); // Behind what waits, which is told to come again.
        Refuse([.. _pending, .. _comparing, .. _unsure], why);
        _pending.Clear();
    }

    private void Stop()
    {
        Refuse([.. _comparing, .. _unsure], _leaving!);
        ServeWhatWaited();
        // The next owner is to have little to read.
        if (_isSettling && SnapshotRule.IsWorthwhile(_memory.Head - _snapshotSeq, _memory.Size)) Save(_memory.Head, _memory.Save(NowUnixMs));
        Context.Stop(Self);
    }

    private void Refuse(PendingReply[] replies, EntityFailure why)
    {
        foreach (var pending in replies) Answer(pending.Asker, new EntityAnswer(pending.Answer.Number, null, null, why));
        RefuseChanges(why);
        _comparing.Clear();
        _unsure.Clear();
    }

    private void Answer(IActorRef asker, EntityAnswer answer)
    {
        _outbox.Answer(asker, answer);
        _spans?.End(asker, answer);
    }

    /// <summary>An answer that waits for event <paramref name="Seq"/> to be written.</summary>
    private readonly record struct PendingReply(long Seq, IActorRef Asker, EntityAnswer Answer, bool WritesText = false, RoomCall? Early = null);

    /// <summary>The journal's newest event, and this room's when the question was put.</summary>
    private sealed record Highest(long Committed, long Snapshot, long Seq, Exception? Cause) : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
