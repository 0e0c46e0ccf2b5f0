using ActorCluster.Entities;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;
using Akka.Persistence;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The base class of a room's actor. It persists the events that <see cref="RoomMemory"/> decides on, together with the
/// rows of other tables that change with them.
/// </summary>
internal abstract class RoomActor : EntityActor
{
    private readonly RoomActorSetup _setup;
    private readonly RoomJournal _journal;
    private readonly RoomMemory _memory;
    private readonly ConversationNotices? _conversation;
    private MessageLookups? _lookups;
    private int _committedMembers;
    private long _retentionAppliedAt;

    /// <param name="room">The room's key.</param>
    /// <param name="setup">The dependencies that all rooms on this node share.</param>
    /// <param name="rules">The rules for this kind of room, in their initial state.</param>
    protected RoomActor(string room, RoomActorSetup setup, IRoomRules rules)
        : this(room, setup, new RoomMemory(rules)) { }

    private RoomActor(string room, RoomActorSetup setup, RoomMemory memory)
        : base(room, RoomJournal.IdOf(room), setup.Entities, memory)
    {
        _setup = setup;
        _journal = setup.Journal;
        _memory = memory;
        _conversation = ConversationNotices.Of(room, setup, JournalStore.Of(Context.System));
    }

    protected sealed override string Description => RoomKey.Describe(Key, capitalize: true);

    protected sealed override int Count => _committedMembers;

    protected override void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case RoomCall call when MessageLookups.IsNeeded(call.Command):
                LookUp(call, sender);
                break;
            case RoomCall call:
                Execute(call, sender);
                break;
            case MessageLookups.Result found:
                Execute(found);
                break;
            case RoomQuery query when TryAdmit(query, sender):
                var status = _memory.StatusOf(query.User, query.WithState, query.Part);
                ReplyAfterConfirmation(sender, new CallReply(query.Number, status));
                break;
            case RoomTyping typing when _memory.MayType(typing.User):
                Outbox.Broadcast(typing);
                break;
            case SnapshotSaved(var seq) when IsRetentionDue(seq):
                ApplyRetention(seq);
                break;
            case DeletableEvents { UpTo: > 0 } deletable:
                // No reply is requested, because it could become a dead letter.
                Journal.Tell(new DeleteMessagesTo(PersistenceId, deletable.UpTo, ActorRefs.Nobody));
                break;
            default:
                base.Serve(message, sender);
                break;
        }
    }

    protected override void OnRecovered()
    {
        _committedMembers = _memory.Members;
        _retentionAppliedAt = SnapshotSeq;

        // The retention normally runs after a snapshot is saved. But most rooms save their snapshot only when they
        // stop, so apply the row limit now, at the next start. A room below that limit needs no query here, because
        // RoomExpiry applies the age limit.
        if (_journal.Retention().Rows is > 0 and var rows && SnapshotSeq > rows)
            ApplyRetention(SnapshotSeq);
    }

    protected sealed override void OnCommitted(JournalEvent stored, long seq)
    {
        var committed = (StoredEvent)stored;
        _committedMembers = committed.Members!.Value;
        foreach (var change in committed.Changes)
        {
            if (change.User.Length > 0 && change.User != committed.Event.User)
                _setup.NotifyRoomsChanged(change.User);
            foreach (var user in change.Affected ?? [])
                _setup.NotifyRoomsChanged(user);
        }

        _conversation?.OnCommitted(committed, seq);
        if (committed.DeletedFiles.Count > 0)
            _ = _journal.Files.DropAsync(committed.DeletedFiles);
        _lookups?.ReadNext(seq);
    }

    protected sealed override void OnRejecting(EntityFailure reason)
    {
        while (_lookups is not null && _lookups.TryTake(out var next))
            Outbox.Reply(next.Caller, CallReply.Failed(next.Call.Number, reason));
    }

    /// <summary>Executes a command that the room issues itself. It has no caller and no reply.</summary>
    protected void ExecuteOwn(RoomCommand command, StoredEvent? message = null)
    {
        if (IsServing() && _memory.HandleOwn(command, NowUnixMs) is { } stored)
            Write(WithRows(stored, _memory.Head, message));
    }

    /// <summary>
    /// Like <see cref="ExecuteOwn"/>, after the message has been looked up. The command is dropped if the lookup fails
    /// or its queue is full.
    /// </summary>
    protected void ExecuteOwnChange(ChangeCommand change)
    {
        if (_lookups?.Has(change) != true)
            LookUp(new RoomCall(Key, 0, change, default, EntityCall.Unordered), ActorRefs.Nobody);
    }

    /// <summary>Lets a subclass add in-memory state to a command after its lookup.</summary>
    protected virtual RoomCommand WithMemory(RoomCommand found) => found;

    private void LookUp(RoomCall call, IActorRef caller)
    {
        _lookups ??= new MessageLookups(Key, _journal, Self);
        if (_lookups.TryAdd(call, caller))
        {
            _lookups.ReadNext(CommittedSeq);
            return;
        }

        var text = $"{Description} has {MessageLookups.WaitingMax} pending changes of messages. Retry later.";
        Outbox.Reply(caller, CallReply.Failed(call.Number, new EntityFailure(CallFailure.Busy, text)));
    }

    private void Execute(MessageLookups.Result found)
    {
        if (_lookups is null || !_lookups.TryTake(out var next))
            return;
        if (found.Cause is { } cause)
        {
            Outbox.Reply(next.Caller, CallReply.Failed(next.Call.Number, EntityFailure.OfStore(cause)));
        }
        else
        {
            var command = WithMemory(found.Command);
            if (next.Caller.IsNobody())
                ExecuteOwn(command, found.Message);
            else
                Execute(next.Call with { Command = command }, next.Caller, found.Message);
            _lookups.DecidedAt = _memory.Head;
        }

        _lookups.ReadNext(CommittedSeq);
    }

    /// <param name="call">The call with the command.</param>
    /// <param name="caller">The recipient of the reply.</param>
    /// <param name="message">The stored message that the command changes; null for other commands.</param>
    private void Execute(RoomCall call, IActorRef caller, StoredEvent? message = null)
    {
        if (!TryAdmit(call, caller))
            return;
        var turn = _memory.Handle(call.Command, call.Id, call.After, NowUnixMs, call.Number);
        _conversation?.OnDecided(call.Command, _memory.Head);
        var reply = new CallReply(call.Number, turn.Reply, turn.Failure);
        if (turn.Stored is { } stored)
        {
            if (turn.AllEvents is null)
                Write(WithClaim(WithRows(stored, _memory.Head, message), call));
            else
                foreach (var each in turn.AllEvents)
                    Write(WithClaim(WithRows(each, _memory.Head, message: null), call));
            ReplyAfterCommit(
                caller,
                reply,
                writesText: stored.Changes.Count > 0 || stored.Event is ManagedEvent or DataSetEvent or BlockedEvent
            );
        }
        else if (turn.NeedsNoConfirmation)
        {
            ReplyAfterCommit(caller, reply);
        }
        else
        {
            ReplyAfterConfirmation(caller, reply, call);
        }
    }

    /// <summary>Lets the commit of a message that is an effect end that effect.</summary>
    private StoredEvent WithClaim(StoredEvent stored, RoomCall call) =>
        call.Claim is { } claim && stored.Event is SaidEvent
            ? stored with
            {
                ExtraStatements = [_journal.Entities.Effects.Settle(claim, new()), .. stored.ExtraStatements],
            }
            : stored;

    /// <summary>Adds the statements that must be committed with an event.</summary>
    private StoredEvent WithRows(StoredEvent stored, long seq, StoredEvent? message)
    {
        stored = _journal.WithRows(Key, stored, seq, message);
        if (stored.Event is RoomDeletedEvent)
        {
            var tombstone = new RoomStarts(_journal.Store, _journal.Reader).WithTombstone(
                Key,
                seq,
                _memory.Save(NowUnixMs),
                NowUnixMs
            );
            return stored with { ExtraStatements = [.. stored.ExtraStatements, .. tombstone] };
        }

        return _journal.Drafts.StatementFor(Key, stored.Event, seq, message?.Event) is { } draft
            ? stored with
            {
                ExtraStatements =
                [
                    .. stored.ExtraStatements,
                    draft,
                    .. stored.Event is EditedEvent end
                        ? new StreamEnds(_journal.Store).Add(Key, end.MessageSeq, seq)
                        : [],
                ],
            }
            : stored;
    }

    /// <summary>
    /// Returns whether the retention should run after this snapshot. It runs at most once for every
    /// <see cref="SnapshotRule.TailMax"/> events.
    /// </summary>
    private bool IsRetentionDue(long snapshot) =>
        snapshot / SnapshotRule.TailMax > _retentionAppliedAt / SnapshotRule.TailMax;

    /// <summary>
    /// Looks for events that a saved snapshot covers and the retention no longer keeps. After a failure, a later
    /// snapshot tries again.
    /// </summary>
    private void ApplyRetention(long snapshot)
    {
        _retentionAppliedAt = snapshot;
        var retention = _journal.Retention();
        if (retention == EventRetention.None)
            return;
        _journal
            .FindDeletableAsync(Key, snapshot, retention, _setup.Entities.Time.GetUtcNow())
            .PipeTo(Self, Self, upTo => new DeletableEvents(upTo), _ => new DeletableEvents(0));
    }

    /// <summary>The events up to this sequence number may be deleted; 0 for none.</summary>
    private sealed record DeletableEvents(long UpTo) : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
