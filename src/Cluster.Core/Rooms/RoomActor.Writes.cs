using ActorCluster.Entities;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Rooms;

/// <summary>Events on their way into the journal, one write at a time, and the snapshots that follow them.</summary>
internal abstract partial class RoomActor
{
    private readonly JournalStore _store = JournalStore.Of(Context.System);

    /// <summary>A write that has not begun when the room is stopped by force is dropped: the next owner would not know of it.</summary>
    private readonly CancellationTokenSource _stopped = new();
    private List<StoredEvent>? _unwritten;
    private (List<StoredEvent> Events, EventsWork Work, Task Done)? _writing;
    private Action? _whenWritten;
    private (long Seq, RoomSnapshot Content)? _snapshot;
    private long _snapshotSeq;

    /// <summary>The newest event that is known to be written.</summary>
    private long _committed;

    private bool IsWriting => _writing is not null || _unwritten is not null;

    private void Write(StoredEvent stored, long nowUnixMs, StoredEvent? message = null)
    {
        // Taken now, saved once its newest event is written: a snapshot holds nothing that the journal lacks.
        if (_snapshot is null && SnapshotRule.IsDue(_memory.Head - _snapshotSeq, _memory.Size)) _snapshot = (_memory.Head, _memory.Save(nowUnixMs));
        if (message is not null) stored = WithMessage(stored, message);
        else if (stored.Event is SaidEvent { Files: { Count: > 0 } files })
            stored = stored with { Beside = [_journal.Files.Say(_room, _memory.Head, files), .. _journal.Rows.With(_room, stored, _memory.Head)] };
        else if (_journal.Rows.With(_room, stored, _memory.Head) is { Count: > 0 } beside) stored = stored with { Beside = beside };
        (_unwritten ??= []).Add(stored);
    }

    private void WriteWhatWaits()
    {
        if (_unwritten is not { } events) return;
        if (_writing is var (waiting, open, _))
        {
            // They join a write that still waits for its commit.
            if (events.Exists(static stored => stored.Beside.Count > 0) || !open.TryAppend(() => EntriesOf(events, _committed + waiting.Count))) return;
            waiting.AddRange(events);
            _unwritten = null;
            return;
        }

        _unwritten = null;
        List<StoreStatement>? beside = null;
        foreach (var stored in events)
            if (stored.Beside.Count > 0) (beside ??= []).AddRange(stored.Beside);
        var work = new EventsWork(_id, EntriesOf(events, _committed), followsOn: true, _stopped.Token, beside);
        var done = _store.WriteAsync(work);
        _writing = (events, work, done);
        done.ConfigureAwait(false).GetAwaiter().UnsafeOnCompleted(_whenWritten ??= Written.Telling(Self));
    }

    private static JournalEntry[] EntriesOf(List<StoredEvent> events, long after)
    {
        var entries = new JournalEntry[events.Count];
        for (var i = 0; i < entries.Length; i++)
        {
            var (serializer, manifest, bytes) = RoomWire.Stored(events[i]);
            entries[i] = new JournalEntry(after + 1 + i, serializer, manifest, bytes);
        }
        return entries;
    }

    private void Committed()
    {
        if (_writing is not var (events, _, done) || !done.IsCompleted) return; // Of the life before a restart.
        _writing = null;
        if (done.IsCompletedSuccessfully) events.ForEach(Committed);
        else Failed(done.Exception?.InnerException ?? new OperationCanceledException());
        if (_isStopping && !IsWriting) Stop();
        else FindNext();
    }

    private void Committed(StoredEvent stored)
    {
        (_committed, _members) = (_committed + 1, stored.Members!.Value);
        while (_pending.TryPeek(out var pending) && pending.Seq <= _committed)
        {
            _pending.Dequeue();
            Answer(pending.Asker, pending.Answer);
        }
        _outbox.Publish(stored, _committed);
        foreach (var change in stored.Changes)
        {
            if (change.User.Length > 0 && change.User != stored.Event.User) _setup.Notice(change.User);
            foreach (var user in change.Affected ?? []) _setup.Notice(user);
        }

        _conversation?.Committed(stored, _committed);
        if (stored.Dropped.Count > 0) _journal.Files.Drop(stored.Dropped);
        if (_snapshot is not { } taken || taken.Seq != _committed) return;
        var before = _snapshotSeq;
        var saved = Save(taken.Seq, taken.Content);
        if (taken.Seq / SnapshotRule.TailMax > before / SnapshotRule.TailMax) Retire(taken.Seq, saved);
    }

    /// <summary>What was decided after the failed events rests on them, so the room ends.</summary>
    private void Failed(Exception cause)
    {
        (_unwritten, _isSettling) = (null, false);
        if (!StoreErrors.IsUnfitText(cause))
        {
            Leave(cause is JournalConflictException ? Moved : FailureOf(cause));
            return;
        }

        // Messages are kept as bytes, so it was a name or a title. Those who shared its commit are only asked to come again.
        foreach (var pending in _pending.Where(o => o.WritesText)) Answer(pending.Asker, new EntityAnswer(pending.Answer.Number, null, null, FailureOf(cause)));
        Leave(Moved);
    }

    /// <summary>If the write fails, the next owner replays more.</summary>
    private Task Save(long seq, RoomSnapshot content)
    {
        (_snapshot, _snapshotSeq) = (null, seq);
        var statements = _journal.Snapshots.Replace(_id, seq, _setup.Time.GetUtcNow().UtcDateTime, RoomWire.Stored(content));
        return _store.WriteAsync(new StatementWork(statements, CancellationToken.None));
    }

    /// <summary>Lets go of old events that a snapshot holds, once that is saved.</summary>
    private void Retire(long upTo, Task saved)
    {
        if (_setup.Retention.IsSet) _ = RetireAsync();

        // Beside the actor, so it uses only what never changes. After a failure, a later snapshot makes up for it.
        async Task RetireAsync()
        {
            await saved.ConfigureAwait(false);
            if (await _journal.RetiredAsync(_room, upTo, _setup.Retention, _setup.Time.GetUtcNow()).ConfigureAwait(false) is > 0 and var seq)
                await _store.WriteAsync(new StatementWork(JournalRows.DeleteUpTo(_journal.Store, _id, seq), CancellationToken.None)).ConfigureAwait(false);
        }
    }

    /// <summary>The write has ended, in whichever way.</summary>
    private sealed class Written : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        private static readonly Written Instance = new();

        public static Action Telling(IActorRef room) => () => room.Tell(Instance, ActorRefs.NoSender);
    }
}
