using System.Runtime.Serialization;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Persistence;

namespace ActorCluster.Entities;

/// <summary>The persistent actor of an entity: commits what its kind decides, and only then replies and tells subscribers.</summary>
/// <remarks>
/// It goes on deciding while it writes, so a busy entity's events share a commit. The journal's primary key fences a former
/// owner.
/// </remarks>
internal abstract class EntityActor : PersistentActor
{
    /// <summary>Bounds its unanswered requests, and the messages that wait for its recovery.</summary>
    public const int PendingMax = 16_384;

    /// <summary>Longer than the snapshot store takes to report a failure.</summary>
    private static readonly TimeSpan s_snapshotSavedWithin = TimeSpan.FromSeconds(30);

    private readonly EntitySetup _setup;
    private readonly IEntityMemory _memory;
    private readonly PendingReplies _replies;
    private readonly int _lossesAtStart;
    private readonly Action<JournalEvent> _committed;

    /// <summary>A write that has not begun when the actor is stopped by force is dropped: the next owner would not know of it.</summary>
    private readonly CancellationTokenSource _stopped = new();

    /// <summary>The senders of the messages that Akka.Persistence has stashed. It would drop them silently if the recovery fails.</summary>
    private List<(IEntityMessage Message, IActorRef Sender)>? _stashed = [];
    private List<JournalEvent>? _unwritten;
    private long _writingUpTo;
    private (long Seq, IReplacesOlder? Content)? _dueSnapshot;
    private EntityState _state = EntityState.Recovering;
    private EntityFailure? _rejection;

    protected EntityActor(string key, string persistenceId, EntitySetup setup, IEntityMemory memory)
    {
        Key = key;
        PersistenceId = persistenceId;
        JournalPluginId = JournalSetup.Journal;
        SnapshotPluginId = JournalSetup.Snapshots;
        Outbox = new EntityOutbox(key, Context, setup.Batches, setup.Time);
        _setup = setup;
        _memory = memory;
        _replies = new PendingReplies(Outbox);
        _lossesAtStart = setup.Journal.Losses;
        _committed = Committed;
    }

    private enum EntityState
    {
        /// <summary>Akka.Persistence stashes the messages.</summary>
        Recovering,

        Serving,

        /// <summary>It cannot be read, or has asked its shard to stop it. Requests are rejected.</summary>
        Rejecting,

        /// <summary>It was told to stop, and waits for its events to be written.</summary>
        Stopping,

        /// <summary>The same, but its memory is sound, so it leaves a snapshot.</summary>
        Passivating,
    }

    public sealed override string PersistenceId { get; }

    protected string Key { get; }

    protected EntityOutbox Outbox { get; }

    /// <summary>The sequence number of the newest snapshot.</summary>
    protected long SnapshotSeq { get; private set; }

    protected long NowUnixMs => _setup.Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>What messages call it at the beginning of a sentence, such as "Room raku".</summary>
    protected abstract string Description { get; }

    /// <inheritdoc cref="EntitySubscribed.Count" />
    protected virtual int Count => 0;

    private bool IsWriting => _memory.Head > LastSequenceNr;

    /// <summary>The database may have lost what this actor knows of it.</summary>
    private bool IsOutdated => _lossesAtStart != _setup.Journal.Losses;

    private EntityFailure Moving => new(HostFailure.Unavailable, $"{Description} is moving.");

    protected sealed override bool AroundReceive(Receive receive, object message)
    {
        switch (message)
        {
            case LocateEntity:
                if (_setup.Batches.Self is { } inbox)
                    Sender.Tell(new EntityLocated(Key), inbox);
                return true;
            case StopEntity when _stashed is not null: // A hand-over must not wait for the database.
                RejectStashed(Moving);
                Context.Stop(Self);
                return true;
            case IEntityMessage stashed when _stashed is not null:
                if (_stashed.Count == PendingMax)
                    return true; // It is sent again.
                _stashed.Add((stashed, Sender));
                break;
        }

        return base.AroundReceive(receive, message);
    }

    /// <returns>False for a snapshot that is not taken. Akka.Persistence then replays from the first event.</returns>
    protected sealed override bool ReceiveRecover(object message)
    {
        try
        {
            switch (message)
            {
                case RecoveryCompleted:
                    Recovered();
                    break;
                case SnapshotOffer offer:
                    if (!_memory.TryRestore(offer.Snapshot, offer.Metadata.SequenceNr))
                        return false;
                    SnapshotSeq = offer.Metadata.SequenceNr;
                    break;
                case var stored when _state == EntityState.Recovering:
                    _memory.Replay(stored, LastSequenceNr);
                    break;
            }
        }
        catch (InvalidDataException cause)
        {
            // It keeps running to report that: an actor that stopped here would recover again for each call.
            _state = EntityState.Rejecting;
            _rejection = Faulted($"cannot be read at event {LastSequenceNr}: {cause.Message}");
        }

        return true;
    }

    protected sealed override void Unhandled(object message)
    {
        if (message is not SnapshotOffer)
            base.Unhandled(message);
    }

    protected sealed override void OnRecoveryFailure(Exception reason, object? message = null)
    {
        var cause = reason is AggregateException { InnerException: { } inner } ? inner : reason;
        var isUnreadable = message is not null || cause is InvalidDataException or SerializationException;
        Passivate(isUnreadable ? Faulted($"cannot be read: {cause.Message}") : EntityFailure.OfStore(cause));
        RejectStashed(_rejection!);
    }

    protected sealed override bool ReceiveCommand(object message)
    {
        Handle(message, Sender);
        EndTurn();
        return true;
    }

    /// <summary>What was decided after the failed events rests on them, so Akka.Persistence stops the actor.</summary>
    protected sealed override void OnPersistFailure(Exception cause, object @event, long sequenceNr)
    {
        // Events are stored as bytes, so an unfit text was written beside them. Calls that only shared its commit are retried.
        if (StoreErrors.IsUnfitText(cause))
            Passivate(Moving, ofText: EntityFailure.OfStore(cause));
        else
            Passivate(cause is JournalConflictException ? Moving : EntityFailure.OfStore(cause));
    }

    /// <summary>Its sequence number is used up, so later events would leave a gap.</summary>
    protected sealed override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        Passivate(Faulted($"cannot store event {sequenceNr}: {cause.Message}"));
        Context.Stop(Self);
    }

    protected override void PostStop()
    {
        _stopped.Cancel();
        Outbox.Close();
    }

    /// <summary>Handles a message in the state <see cref="EntityState.Serving"/>. An override passes on what it does not know.</summary>
    protected virtual void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case EntitySubscribe:
                Outbox.Subscribe(sender, new EntitySubscribed(Key, LastSequenceNr, Count));
                break;
            case Confirmation confirmation:
                Confirm(confirmation);
                break;
        }
    }

    protected virtual void OnRecovered() { }

    /// <summary>Called for each event, after the replies that waited for it.</summary>
    protected virtual void OnCommitted(JournalEvent stored, long seq) { }

    /// <summary>The actor serves no more. An override rejects the requests that it has queued.</summary>
    protected virtual void OnRejecting(EntityFailure why) { }

    /// <summary>False if the request cannot be taken now; it is then answered with the reason.</summary>
    /// <remarks>
    /// A failed write would stop the actor. So none begins while the database is unavailable, and the entity stays loaded.
    /// </remarks>
    protected bool Admit(EntityRequest request, IActorRef caller)
    {
        if (request is EntityCall { Trace.Length: > 0 } traced)
            Outbox.BeginSpan(caller, traced);
        var why =
            !IsServing() ? _rejection
            : _setup.Journal.IsAway() ? new EntityFailure(HostFailure.StoreUnavailable, "The database is unavailable.")
            : _replies.Count >= PendingMax
                ? new EntityFailure(
                    HostFailure.Busy,
                    $"{Description} has {PendingMax} unanswered calls. Repeat it later."
                )
            : null;
        if (why is not null)
            Outbox.Answer(caller, EntityAnswer.Failed(request.Number, why));
        return why is null;
    }

    /// <summary>Restarts the entity if its memory is outdated.</summary>
    protected bool IsServing()
    {
        if (_state == EntityState.Serving && IsOutdated)
            Leave(Moving);
        return _state == EntityState.Serving;
    }

    /// <summary>Queues an event that the memory has applied. All events of one turn are committed together, or none is.</summary>
    protected void Write(JournalEvent stored) => (_unwritten ??= []).Add(stored);

    /// <summary>Replies once all that was decided so far is committed.</summary>
    protected void ReplyAfterCommit(IActorRef caller, EntityAnswer answer, bool writesText = false) =>
        _replies.AfterCommit(new PendingReply(_memory.Head, caller, answer) { WritesText = writesText });

    /// <summary>For a reply without an event: also waits until the journal, read after the request, shows no other owner's event.</summary>
    /// <param name="caller">Waits for it.</param>
    /// <param name="answer">Made from memory.</param>
    /// <param name="call">What it answers, if that is a command.</param>
    protected void ReplyAfterConfirmation(IActorRef caller, EntityAnswer answer, EntityCall? call = null)
    {
        var early = answer.Failure?.Kind == HostFailure.OutOfOrder ? call : null;
        _replies.AfterConfirmation(new PendingReply(_memory.Head, caller, answer) { Early = early });
        BeginConfirmation();
    }

    private void Handle(object message, IActorRef sender)
    {
        switch (message)
        {
            case EntityCallBundle bundle:
                foreach (var call in bundle.Calls)
                    Handle(call, sender);
                break;
            case EntitySubscribe { Stop: true }:
                Outbox.Unsubscribe(sender);
                break;
            case Terminated gone: // Each message to a node that is no more would try to connect to it.
                Outbox.Unsubscribe(gone.ActorRef);
                break;
            case StopEntity when _state is EntityState.Serving or EntityState.Rejecting:
                _state = _state == EntityState.Serving && !IsOutdated ? EntityState.Passivating : EntityState.Stopping;
                _rejection ??= Moving;
                break;
            case var _ when IsServing():
                Serve(message, sender);
                break;
            default:
                Reject(message, sender, _rejection!);
                break;
        }
    }

    private void Recovered()
    {
        _stashed = null;
        _replies.Committed(_writingUpTo = LastSequenceNr);
        if (_state != EntityState.Recovering)
            return;
        _state = EntityState.Serving;

        // Otherwise the retention has moved its events into a snapshot since that was looked for.
        if (_memory.Head == LastSequenceNr)
            OnRecovered();
        else
            Leave(Moving);
    }

    private void EndTurn()
    {
        if (_unwritten is { } events)
        {
            // Taken now and saved once its newest event is committed, so that it holds nothing that the journal lacks.
            if (_dueSnapshot is null && SnapshotRule.IsDue(_memory.Head - SnapshotSeq, _memory.Size))
                _dueSnapshot = (_memory.Head, _memory.Save(NowUnixMs));
            if (_writingUpTo == LastSequenceNr)
            {
                _unwritten = null;
                _writingUpTo += events.Count;
                events[0].Abandoned = _stopped.Token;
                PersistAllAsync(events, _committed);
            }
        }

        if (_state is EntityState.Stopping or EntityState.Passivating && !IsWriting)
            Stop();
        Outbox.Flush();
    }

    private void Committed(JournalEvent stored)
    {
        var seq = LastSequenceNr;
        _replies.Committed(seq);
        Outbox.Publish(stored, seq);
        OnCommitted(stored, seq);
        if (_dueSnapshot is { } due && due.Seq == seq)
        {
            _dueSnapshot = null;
            SnapshotSeq = seq;
            if (due.Content is not null)
                Save(due.Content);
        }

        if (seq == _writingUpTo)
            EndTurn();
    }

    private void BeginConfirmation()
    {
        if (!_replies.TryBeginConfirmation())
            return;
        var asked = new Confirmation(LastSequenceNr, SnapshotSeq);
        _setup
            .Journal.HighestOfAsync(PersistenceId)
            .PipeTo(Self, Self, highest => asked with { Highest = highest }, cause => asked with { Cause = cause });
    }

    private void Confirm(Confirmation read)
    {
        if (read.Cause is { } cause)
        {
            foreach (var reply in _replies.EndConfirmation())
                _replies.Reject(reply, EntityFailure.OfStore(cause));
        }
        else if (read.HasLostEvents)
        {
            Leave(
                Faulted(
                    $"has a snapshot of event {read.Snapshot}, but its journal ends at {read.Highest}: the database has lost events."
                )
            );
        }
        else if (!read.Confirms(_memory.Head))
        {
            Leave(Moving);
        }
        else
        {
            // An event that is being written here may as well be another owner's. Then the write fails, and these are rejected.
            foreach (var reply in _replies.EndConfirmation())
                _replies.AfterCommit(
                    reply with
                    {
                        Seq = Math.Max(reply.Seq, read.Highest),
                        Answer = CurrentAnswerOf(reply),
                    }
                );
        }

        BeginConfirmation();
    }

    /// <summary>
    /// A caller gives up an early call if its predecessor is answered, so the call must still be early when it is told so.
    /// </summary>
    private EntityAnswer CurrentAnswerOf(PendingReply reply) =>
        reply.Early is { } call && !_memory.IsEarly(call.Id, call.After)
            ? EntityAnswer.Failed(
                call.Number,
                new(HostFailure.Unavailable, $"{Description} got the command before the one that it follows.")
            )
            : reply.Answer;

    private void Leave(EntityFailure why)
    {
        Passivate(why);
        Self.Tell(StopEntity.Instance); // After the messages that wait, which are rejected and so retried.
    }

    /// <summary>Tells the shard first and the callers then: what they retry at once must reach the next actor of this entity.</summary>
    private void Passivate(EntityFailure why, EntityFailure? ofText = null)
    {
        _state = EntityState.Rejecting;
        _rejection = why;
        Context.Parent.Tell(new Passivate(StopEntity.Instance));
        _replies.RejectAll(why, ofText);
        OnRejecting(why);
        Outbox.Flush();
    }

    private void Stop()
    {
        _replies.RejectUnconfirmed(_rejection!);
        OnRejecting(_rejection!);
        if (
            _state == EntityState.Passivating
            && SnapshotRule.IsWorthwhile(_memory.Head - SnapshotSeq, _memory.Size)
            && _memory.Save(NowUnixMs) is { } content
        )
        {
            Save(content); // The hand-over does not wait for it. If it fails, the next owner replays more.
        }

        Context.Stop(Self);
    }

    /// <summary>The store's own reply would be logged as a dead letter if the actor stops first.</summary>
    private void Save(IReplacesOlder content)
    {
        var metadata = new SnapshotMetadata(PersistenceId, LastSequenceNr, _setup.Time.GetUtcNow().UtcDateTime);
        SnapshotStore
            .Ask<object>(new SaveSnapshot(metadata, content), s_snapshotSavedWithin)
            .PipeTo(
                Self,
                Self,
                reply => new SnapshotSaved(reply is SaveSnapshotSuccess ? metadata.SequenceNr : 0),
                _ => new SnapshotSaved(0)
            );
    }

    private void RejectStashed(EntityFailure why)
    {
        foreach (var (message, sender) in _stashed ?? [])
            Reject(message, sender, why);
        _stashed?.Clear();
        Outbox.Flush();
    }

    private void Reject(object message, IActorRef sender, EntityFailure why)
    {
        foreach (var request in EntityRequest.In(message))
            Outbox.Answer(sender, EntityAnswer.Failed(request.Number, why));
    }

    private EntityFailure Faulted(string what)
    {
        var failure = new EntityFailure(HostFailure.Faulted, $"{Description} {what}");
        Log.Error("{0}", failure.Text);
        return failure;
    }
}
