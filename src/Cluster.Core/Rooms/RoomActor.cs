using ActorCluster.Entities;
using ActorCluster.Persistence;
using Akka.Actor;
using Akka.Event;
using Akka.Persistence;

namespace ActorCluster.Rooms;

/// <summary>The actor of a room: carries out what <see cref="RoomMemory"/> decides, with the rows that change beside its events.</summary>
internal abstract class RoomActor : EntityActor
{
    private readonly RoomOwnerSetup _setup;
    private readonly RoomJournal _journal;
    private readonly RoomMemory _memory;
    private readonly ConversationNotices? _conversation;
    private MessageLookups? _lookups;
    private int _committedMembers;
    private long _retiredAt;

    /// <param name="room">Its key.</param>
    /// <param name="setup">What all rooms of this node share.</param>
    /// <param name="rules">Those of its kind, empty.</param>
    protected RoomActor(string room, RoomOwnerSetup setup, IRoomRules rules)
        : this(room, setup, new RoomMemory(rules)) { }

    private RoomActor(string room, RoomOwnerSetup setup, RoomMemory memory)
        : base(room, RoomJournal.IdOf(room), setup.Entities, memory)
    {
        _setup = setup;
        _journal = setup.Journal;
        _memory = memory;
        _conversation = ConversationNotices.Of(room, setup, JournalStore.Of(Context.System));
    }

    protected sealed override string Description => RoomKey.Describe(Key, asBeginning: true);

    protected sealed override int Count => _committedMembers;

    protected override void Serve(object message, IActorRef sender)
    {
        switch (message)
        {
            case RoomCall call when MessageLookups.IsNeeded(call.Command):
                LookUp(call, sender);
                break;
            case RoomCall call:
                Take(call, sender);
                break;
            case MessageLookups.Found found:
                Take(found);
                break;
            case RoomQuery question when Admit(question, sender):
                var standing = _memory.Standing(question.User, question.WithState, question.Part);
                ReplyAfterConfirmation(sender, new EntityAnswer(question.Number, standing));
                break;
            case RoomTyping typing when _memory.MayType(typing.User):
                Outbox.Broadcast(typing);
                break;
            case SnapshotSaved(var seq) when seq / SnapshotRule.TailMax > _retiredAt / SnapshotRule.TailMax:
                Retire(seq);
                break;
            case Retired { UpTo: > 0 } retired:
                Journal.Tell(new DeleteMessagesTo(PersistenceId, retired.UpTo, ActorRefs.Nobody)); // A reply could be a dead letter.
                break;
            default:
                base.Serve(message, sender);
                break;
        }
    }

    protected override void OnRecovered()
    {
        _committedMembers = _memory.Members;
        _retiredAt = SnapshotSeq;

        // Most rooms save their snapshot when they stop. Events that are too old are left to RoomExpiry, which needs no query here.
        if (_setup.Retention.Rows > 0 && SnapshotSeq > _setup.Retention.Rows)
            Retire(SnapshotSeq);
    }

    protected sealed override void OnCommitted(JournalEvent stored, long seq)
    {
        var committed = (StoredEvent)stored;
        _committedMembers = committed.Members!.Value;
        foreach (var change in committed.Changes)
        {
            if (change.User.Length > 0 && change.User != committed.Event.User)
                _setup.Notice(change.User);
            foreach (var user in change.Affected ?? [])
                _setup.Notice(user);
        }

        _conversation?.Committed(committed, seq);
        if (committed.Dropped.Count > 0)
            _ = _journal.Files.DropAsync(committed.Dropped);
        _lookups?.ReadNext(seq);
    }

    protected sealed override void OnRejecting(EntityFailure why)
    {
        while (_lookups is not null && _lookups.TryTake(out var next))
            Outbox.Answer(next.Caller, EntityAnswer.Failed(next.Call.Number, why));
    }

    /// <summary>Lets the room do something of its own accord.</summary>
    protected void Act(RoomCommand command, StoredEvent? message = null)
    {
        if (IsServing() && _memory.Act(command, NowUnixMs) is { } stored)
            Write(WithRows(stored, _memory.Head, message));
    }

    /// <summary>The same, once the message is looked up. It may come to nothing.</summary>
    protected void ActOnMessage(ChangeCommand change)
    {
        if (_lookups?.Has(change) != true)
            LookUp(new RoomCall(Key, 0, change, default, EntityCall.Unordered), ActorRefs.Nobody);
    }

    /// <summary>Adds what only the actor knows to a command that was looked up.</summary>
    protected virtual RoomCommand WithMemory(RoomCommand found) => found;

    private void LookUp(RoomCall call, IActorRef caller)
    {
        _lookups ??= new MessageLookups(Key, _journal, Self);
        if (_lookups.TryAdd(call, caller))
        {
            _lookups.ReadNext(LastSequenceNr);
            return;
        }

        var text = $"{Description} has {MessageLookups.WaitingMax} changes of messages to make. Repeat it later.";
        Outbox.Answer(caller, EntityAnswer.Failed(call.Number, new EntityFailure(HostFailure.Busy, text)));
    }

    private void Take(MessageLookups.Found found)
    {
        if (_lookups is null || !_lookups.TryTake(out var next))
            return;
        if (found.Cause is { } cause)
        {
            Outbox.Answer(next.Caller, EntityAnswer.Failed(next.Call.Number, EntityFailure.OfStore(cause)));
        }
        else
        {
            var command = WithMemory(found.Command);
            if (next.Caller.IsNobody())
                Act(command, found.Message);
            else
                Take(next.Call with { Command = command }, next.Caller, found.Message);
            _lookups.DecidedAt = _memory.Head;
        }

        _lookups.ReadNext(LastSequenceNr);
    }

    /// <param name="call">What is asked.</param>
    /// <param name="caller">Waits for the answer.</param>
    /// <param name="message">With a change: the message's row.</param>
    private void Take(RoomCall call, IActorRef caller, StoredEvent? message = null)
    {
        if (!Admit(call, caller))
            return;
        var turn = _memory.Take(call.Command, call.Id, call.After, NowUnixMs);
        _conversation?.Decided(call.Command, _memory.Head);
        var answer = new EntityAnswer(call.Number, turn.Reply, turn.Failure);
        if (turn.Stored is { } stored)
        {
            if (turn.Several is null)
                Write(WithRows(stored, _memory.Head, message));
            else
                foreach (var each in turn.Several)
                    Write(WithRows(each, _memory.Head, message: null));
            ReplyAfterCommit(
                caller,
                answer,
                writesText: stored.Changes.Count > 0 || stored.Event is ManagedEvent or DataSetEvent or BlockedEvent
            );
        }
        else if (turn.IsSure)
        {
            ReplyAfterCommit(caller, answer);
        }
        else
        {
            ReplyAfterConfirmation(caller, answer, call);
        }
    }

    private StoredEvent WithRows(StoredEvent stored, long seq, StoredEvent? message)
    {
        stored = WithRoomRows(stored, seq, message);
        return _journal.Drafts.With(Key, stored.Event, seq, message?.Event) is { } draft
            ? stored with
            {
                Beside = [.. stored.Beside, draft],
            }
            : stored;
    }

    /// <summary>A changed message's own row is rewritten, so that old pages and later backups lack its former text.</summary>
    private StoredEvent WithRoomRows(StoredEvent stored, long seq, StoredEvent? message)
    {
        if (stored.Event is ChangedEvent changed && message is { Event: SaidEvent said })
        {
            var now = message with { Event = changed.Apply(said, seq), Mark = changed.RemovesText ? 0 : message.Mark };
            var rewrite = _journal.Rows.Rewrite(Key, changed.Of, now);
            return changed is DeletedEvent && said.Files.Count > 0
                ? stored with
                {
                    Beside = [rewrite, _journal.Files.Delete(Key, changed.Of)],
                    Dropped = said.Files,
                }
                : stored with
                {
                    Beside = [rewrite],
                };
        }

        var rows = _journal.Rows.With(Key, stored, seq);
        return stored.Event is SaidEvent { Files: { Count: > 0 } files }
                ? stored with
                {
                    Beside = [_journal.Files.Say(Key, seq, files), .. rows],
                }
            : rows.Count > 0 ? stored with { Beside = rows }
            : stored;
    }

    /// <summary>Looks for old events that a saved snapshot holds. After a failure, a later snapshot makes up for it.</summary>
    private void Retire(long snapshot)
    {
        _retiredAt = snapshot;
        if (!_setup.Retention.IsSet)
            return;
        _journal
            .RetiredAsync(Key, snapshot, _setup.Retention, _setup.Entities.Time.GetUtcNow())
            .PipeTo(Self, Self, upTo => new Retired(upTo), _ => new Retired(0));
    }

    private sealed record Retired(long UpTo) : INoSerializationVerificationNeeded, IDeadLetterSuppression;
}
