using System.Runtime.Serialization;
using ActorCluster.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Event;
using Akka.Persistence;

namespace ActorCluster.Entities;

/// <summary>
/// The base class of an entity's persistent actor. It commits the events that the subclass decides on, and only then
/// replies and notifies subscribers.
/// </summary>
/// <remarks>
/// The actor keeps handling commands during a write, so the events of a busy entity share a commit. The journal's
/// unique key fences off a previous owner, which is an actor of the same entity that is still running on another node.
/// A turn is the handling of one message.
/// </remarks>
internal abstract class EntityActor : PersistentActor
{
    /// <summary>The maximum number of pending replies, and also of messages that wait for the recovery.</summary>
    public const int PendingMax = 16_384;

    private readonly EntitySetup _setup;
    private readonly IEntityMemory _memory;
    private readonly PendingReplies _replies;
    private readonly EntitySnapshots _snapshots;
    private readonly int _rollbackCountAtStart;
    private readonly EntityWrites _writes = new();
    private readonly Action<JournalEvent> _onEventCommitted;

    /// <summary>
    /// Cancels a write that has not begun when the actor is stopped by force, because the next owner would not know
    /// about that write.
    /// </summary>
    private readonly CancellationTokenSource _stopped = new();

    /// <summary>
    /// The messages that Akka.Persistence has stashed during the recovery; null after it. They are tracked to reject
    /// them if the recovery fails, because Akka.Persistence would drop them silently.
    /// </summary>
    private List<(IEntityMessage Message, IActorRef Sender)>? _stashed = [];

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
        _snapshots = new EntitySnapshots(persistenceId, memory, setup.Time, () => SnapshotStore, Self);
        _rollbackCountAtStart = setup.Journal.RollbackCount;
        _onEventCommitted = OnEventCommitted;
    }

    private enum EntityState
    {
        /// <summary>Akka.Persistence stashes the messages.</summary>
        Recovering,

        Serving,

        /// <summary>An event cannot be read. Requests are rejected.</summary>
        Unreadable,

        /// <summary>The entity has asked its shard to stop it. Requests are rejected.</summary>
        Rejecting,

        /// <summary>The actor was told to stop, and waits until its events are written.</summary>
        Stopping,

        /// <summary>Like <see cref="Stopping"/>, but the memory is valid, so the actor may save a snapshot.</summary>
        Passivating,
    }

    public sealed override string PersistenceId { get; }

    protected string Key { get; }

    protected EntityOutbox Outbox { get; }

    /// <summary>The sequence number of the newest snapshot.</summary>
    protected long SnapshotSeq => _snapshots.Seq;

    /// <summary>
    /// The sequence number of the newest committed event. It is ahead of Akka's <c>LastSequenceNr</c> while events that
    /// have joined an earlier write are being acknowledged.
    /// </summary>
    protected long CommittedSeq { get; private set; }

    protected CancellationToken Stopped => _stopped.Token;

    protected long NowUnixMs => _setup.Time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>The entity's name at the beginning of an error message, such as "Room lobby".</summary>
    protected abstract string Description { get; }

    /// <inheritdoc cref="EntitySubscribed.Count" />
    protected virtual int Count => 0;

    private bool IsWriting => _memory.Head > LastSequenceNr;

    /// <summary>Whether the database may have lost commits since this actor started.</summary>
    private bool IsOutdated => _rollbackCountAtStart != _setup.Journal.RollbackCount;

    /// <summary>
    /// The retryable failure for a request that this actor can no longer handle, because the entity is restarting or
    /// moving to another node. The retry reaches the entity's next actor.
    /// </summary>
    private EntityFailure RestartingFailure =>
        new(CallFailure.Unavailable, $"{Description} is restarting or moving to another node.");

    protected sealed override bool AroundReceive(Receive receive, object message)
    {
        switch (message)
        {
            case LocateEntity:
                if (_setup.Batches.Self is { } inbox)
                    Sender.Tell(new EntityLocated(Key), inbox);
                return true;
            case StopEntity when _stashed is not null: // A hand-over must not wait for the database.
                RejectStashed(RestartingFailure);
                Context.Stop(Self);
                return true;
            case IEntityMessage stashed when _stashed is not null:
                if (_stashed.Count == PendingMax)
                    return true; // The message is dropped, and its sender retries.
                _stashed.Add((stashed, Sender));
                break;
        }

        return base.AroundReceive(receive, message);
    }

    /// <returns>
    /// False for a snapshot that is not accepted. Akka.Persistence then replays from the first event.
    /// </returns>
    protected sealed override bool ReceiveRecover(object message)
    {
        try
        {
            switch (message)
            {
                case RecoveryCompleted:
                    CompleteRecovery();
                    break;
                case SnapshotOffer offer:
                    return _snapshots.TryRestore(offer);
                case var stored when _state == EntityState.Recovering:
                    _memory.Replay(stored, LastSequenceNr);
                    break;
            }
        }
        catch (Exception cause) when (cause is InvalidDataException || HasFailedToEndReplay(message))
        {
            // The actor keeps running to report the error. If it stopped here, each call would start another recovery.
            _state = EntityState.Unreadable;
            _rejection = LogAndCreateFailure($"cannot be read at event {LastSequenceNr}: {cause.Message}");
            if (cause.InnerException is NewerBuildException)
                _rejection = _rejection with { Kind = CallFailure.Unavailable };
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
        Passivate(
            isUnreadable ? LogAndCreateFailure($"cannot be read: {cause.Message}") : EntityFailure.OfStore(cause)
        );
        RejectStashed(_rejection!);
    }

    protected sealed override bool ReceiveCommand(object message)
    {
        Handle(message, Sender);
        EndTurn();
        return true;
    }

    /// <summary>
    /// Rejects all pending requests. Later decisions depend on the failed events, so Akka.Persistence stops the actor.
    /// </summary>
    protected sealed override void OnPersistFailure(Exception cause, object @event, long sequenceNr)
    {
        // An encoding error cannot come from an event, which is stored as bytes. It comes from an extra statement in
        // the same commit that writes a text column. The calls with such statements fail permanently. The other pending
        // calls get a retryable failure, so that the entity's next actor handles them.
        if (StoreErrors.IsEncodingError(cause))
            Passivate(RestartingFailure, textFailure: EntityFailure.OfStore(cause));
        else
            Passivate(cause is JournalConflictException ? RestartingFailure : EntityFailure.OfStore(cause));
    }

    /// <summary>Stops the actor. The event's sequence number is used up, so later events would leave a gap.</summary>
    protected sealed override void OnPersistRejected(Exception cause, object @event, long sequenceNr)
    {
        Passivate(LogAndCreateFailure($"cannot store event {sequenceNr}: {cause.Message}"));
        Context.Stop(Self);
    }

    protected override void PostStop()
    {
        _stopped.Cancel();
        Outbox.Close();
    }

    /// <summary>
    /// Handles a message in the state <see cref="EntityState.Serving"/>. An override passes messages that it does not
    /// handle to the base method.
    /// </summary>
    protected virtual void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case EntitySubscribe:
                Outbox.Subscribe(sender, new EntitySubscribed(Key, CommittedSeq, Count));
                break;
            case Confirmation confirmation:
                Confirm(confirmation);
                break;
        }
    }

    protected virtual void OnRecovered() { }

    /// <summary>
    /// Handles a message that deletes an entity whose events cannot be read. Returns false for others.
    /// </summary>
    protected virtual bool TryDeleteUnreadable(object message, IActorRef sender) => false;

    /// <summary>Called for each committed event, after the replies that waited for it have been queued.</summary>
    protected virtual void OnCommitted(JournalEvent stored, long seq) { }

    /// <summary>Called when the actor stops serving. An override rejects the requests that it has queued.</summary>
    protected virtual void OnRejecting(EntityFailure reason) { }

    /// <summary>Returns whether a request can be handled now. If not, it replies with the reason.</summary>
    /// <remarks>
    /// A failed write would stop the actor. So no write begins while the database is unavailable, and the entity stays
    /// loaded.
    /// </remarks>
    protected bool TryAdmit(EntityRequest request, IActorRef caller)
    {
        if (request is EntityCall { Trace.Length: > 0 } traced)
            Outbox.BeginSpan(caller, traced);
        var reason = AdmissionFailure();
        if (reason is not null)
            Outbox.Reply(caller, CallReply.Failed(request.Number, reason));
        return reason is null;
    }

    /// <summary>
    /// Returns whether the actor serves requests. If its memory is outdated, this first initiates a restart.
    /// </summary>
    protected bool IsServing()
    {
        if (_state == EntityState.Serving && IsOutdated)
            PassivateAndStop(RestartingFailure);
        return _state == EntityState.Serving;
    }

    /// <summary>
    /// Queues an event that the memory has applied. All events of one turn are committed together, or none is.
    /// </summary>
    protected void Write(JournalEvent stored) => _writes.Add(stored);

    /// <inheritdoc cref="EntitySnapshots.Take" path="/summary" />
    protected void TakeSnapshot() => _snapshots.Take(CommittedSeq);

    /// <summary>Replies once all events that were decided so far are committed.</summary>
    /// <param name="caller">The recipient of the reply.</param>
    /// <param name="reply">The reply.</param>
    /// <param name="writesText">Whether the commit also writes text columns, which the database may reject.</param>
    protected void ReplyAfterCommit(IActorRef caller, CallReply reply, bool writesText = false) =>
        _replies.AfterCommit(new PendingReply(_memory.Head, caller, reply) { WritesText = writesText });

    /// <summary>
    /// Sends a reply that has no event of its own. Besides the commit, it waits for a read of the journal that begins
    /// after the request and shows no event of another owner.
    /// </summary>
    /// <param name="caller">The recipient of the reply.</param>
    /// <param name="reply">The reply, computed from memory.</param>
    /// <param name="call">The command that is replied to; null for a query.</param>
    protected void ReplyAfterConfirmation(IActorRef caller, CallReply reply, EntityCall? call = null)
    {
        var early = reply.Failure?.Kind == CallFailure.OutOfOrder ? call : null;
        _replies.AfterConfirmation(new PendingReply(_memory.Head, caller, reply) { OutOfOrderCall = early });
        BeginConfirmation();
    }

    /// <summary>Returns why a request cannot be handled now; null if it can.</summary>
    private EntityFailure? AdmissionFailure()
    {
        if (!IsServing())
            return _rejection;
        if (_setup.Journal.IsUnavailable())
            return new EntityFailure(CallFailure.StoreUnavailable, "The database is unavailable.");
        if (_replies.Count >= PendingMax)
            return new EntityFailure(CallFailure.Busy, $"{Description} has {PendingMax} pending calls. Retry later.");
        return null;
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
            case Terminated gone: // Otherwise each message to the terminated node would try to connect to it.
                Outbox.Unsubscribe(gone.ActorRef);
                break;
            case StopEntity when _state is EntityState.Serving or EntityState.Unreadable or EntityState.Rejecting:
                _state = _state == EntityState.Serving && !IsOutdated ? EntityState.Passivating : EntityState.Stopping;
                _rejection ??= RestartingFailure;
                break;
            case var _ when _state == EntityState.Unreadable && TryDeleteUnreadable(message, sender):
                _state = EntityState.Serving;
                _rejection = null;
                break;
            case var _ when IsServing():
                Serve(message, sender);
                break;
            default:
                Reject(message, sender, _rejection!);
                break;
        }
    }

    /// <summary>An exception from there would restart the actor for ever, without a pause.</summary>
    private bool HasFailedToEndReplay(object message) =>
        message is RecoveryCompleted && _state == EntityState.Recovering;

    private void CompleteRecovery()
    {
        _stashed = null;
        CommittedSeq = LastSequenceNr;
        _replies.SendUpTo(CommittedSeq);
        if (_state != EntityState.Recovering)
            return;
        _memory.EndReplay();
        _state = EntityState.Serving;

        // The memory's head differs from the journal's last sequence number if, during this recovery, the retention
        // saved a newer snapshot and deleted the events that it covers. In that case, restart to load the newer
        // snapshot.
        if (_memory.Head == LastSequenceNr)
            OnRecovered();
        else
            PassivateAndStop(RestartingFailure);
    }

    /// <summary>
    /// Starts the next write unless one is in flight, completes a requested stop, and flushes the outbox.
    /// </summary>
    private void EndTurn()
    {
        if (_writes.HasNext)
            _snapshots.TakeIfDue(CommittedSeq);
        if (_writes.TakeNext(_stopped.Token) is { } events)
            PersistAllAsync(events, OnAcknowledged);
        if (_state is EntityState.Stopping or EntityState.Passivating && !IsWriting)
            Stop();
        Outbox.Flush();
    }

    private void OnAcknowledged(JournalEvent stored)
    {
        if (_writes.Acknowledge(stored, _onEventCommitted))
            EndTurn();
    }

    private void OnEventCommitted(JournalEvent stored)
    {
        var seq = ++CommittedSeq;
        _replies.SendUpTo(seq);
        Outbox.Publish(stored, seq);
        OnCommitted(stored, seq);
        _snapshots.OnEventCommitted(seq);
    }

    private void BeginConfirmation()
    {
        if (!_replies.TryBeginConfirmation())
            return;
        var request = new Confirmation(CommittedSeq, SnapshotSeq);
        _setup
            .Journal.HighestOfAsync(PersistenceId)
            .PipeTo(Self, Self, highest => request with { Highest = highest }, cause => request with { Cause = cause });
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
            PassivateAndStop(
                LogAndCreateFailure(
                    $"has a snapshot of event {read.Snapshot}, but its journal ends at {read.Highest}: "
                        + "the database has lost events."
                )
            );
        }
        else if (!read.Confirms(_memory.Head))
        {
            PassivateAndStop(RestartingFailure);
        }
        else
        {
            // The read cannot confirm a sequence number that this actor is still writing, because another owner may
            // already have taken that number. So these replies also wait for that write. If it fails, they are
            // rejected.
            foreach (var reply in _replies.EndConfirmation())
                _replies.AfterCommit(
                    reply with
                    {
                        Seq = Math.Max(reply.Seq, read.Highest),
                        Content = RecheckOrder(reply),
                    }
                );
        }

        BeginConfirmation();
    }

    /// <summary>
    /// Returns the reply to send after a confirmation. An out-of-order failure is replaced by a retryable one if the
    /// command's predecessor has arrived meanwhile. Otherwise the caller would abandon a command that can now succeed,
    /// because it stops retrying an out-of-order command once the predecessor has its reply.
    /// </summary>
    private CallReply RecheckOrder(PendingReply reply) =>
        reply.OutOfOrderCall is { } call && !_memory.IsEarly(call.Id, call.After)
            ? CallReply.Failed(
                call.Number,
                new(CallFailure.Unavailable, $"{Description} received this command before its predecessor. Retry it.")
            )
            : reply.Content;

    private void PassivateAndStop(EntityFailure reason)
    {
        Passivate(reason);
        // Requests that are ahead of this message in the mailbox are rejected, so that their callers retry them.
        Self.Tell(StopEntity.Instance);
    }

    /// <summary>
    /// Asks the shard to stop this actor, and then rejects pending requests. In this order, an immediate retry reaches
    /// the entity's next actor.
    /// </summary>
    /// <param name="reason">The failure for pending and later requests.</param>
    /// <param name="textFailure">
    /// The failure for pending requests that write text, if the database has rejected a text.
    /// </param>
    private void Passivate(EntityFailure reason, EntityFailure? textFailure = null)
    {
        _state = EntityState.Rejecting;
        _rejection = reason;
        Context.Parent.Tell(new Passivate(StopEntity.Instance));
        _replies.RejectAll(reason, textFailure);
        OnRejecting(reason);
        Outbox.Flush();
    }

    private void Stop()
    {
        _replies.RejectUnconfirmed(_rejection!);
        OnRejecting(_rejection!);
        if (_state == EntityState.Passivating)
            _snapshots.SaveBeforeStop(LastSequenceNr);
        Context.Stop(Self);
    }

    private void RejectStashed(EntityFailure reason)
    {
        foreach (var (message, sender) in _stashed ?? [])
            Reject(message, sender, reason);
        _stashed?.Clear();
        Outbox.Flush();
    }

    private void Reject(object message, IActorRef sender, EntityFailure reason)
    {
        foreach (var request in EntityRequest.In(message))
            Outbox.Reply(sender, CallReply.Failed(request.Number, reason));
    }

    private EntityFailure LogAndCreateFailure(string problem)
    {
        var failure = new EntityFailure(CallFailure.Faulted, $"{Description} {problem}");
        Log.Error("{0}", OneLine.Sanitize(failure.Text));
        return failure;
    }
}
