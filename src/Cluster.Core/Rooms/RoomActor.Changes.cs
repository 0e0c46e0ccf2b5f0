using ActorCluster.Entities;
using Akka.Actor;
using Akka.Event;

namespace ActorCluster.Rooms;

/// <summary>Changes of messages, and messages with files, one after the other: each is decided by what the store says once those before it are written.</summary>
internal abstract partial class RoomActor
{
    private const int ChangesMax = 1_000;

    private readonly Queue<(RoomCall Call, IActorRef Asker)> _changes = new();
    private bool _isFinding;
    private long _changedAt;

    private void Enqueue(RoomCall change, IActorRef asker)
    {
        if (_changes.Count >= ChangesMax)
        {
            var busy = new EntityFailure(HostFailure.Busy, $"{Called} has {ChangesMax} changes of messages to make. Repeat it later.");
            Answer(asker, new EntityAnswer(change.Number, null, null, busy));
            return;
        }
        _changes.Enqueue((change, asker));
        FindNext();
    }

    private void FindNext()
    {
        if (_isFinding || _committed < _changedAt || !_changes.TryPeek(out var next)) return;
        _isFinding = true;
        if (next.Call.Command is SayCommand say) _journal.Files.WaitingAsync(_room, say.User, say.Files).PipeTo(Self, Self, files => new Found(null, null) { Files = files }, cause => new Found(null, cause));
        else _journal.FindAsync(_room, ((ChangeCommand)next.Call.Command).Of).PipeTo(Self, Self, row => new Found(row, null), cause => new Found(null, cause));
    }

    private void Change(Found found)
    {
        _isFinding = false;
        if (!_changes.TryDequeue(out var next)) return; // They have been refused.
        if (found.Cause is { } cause)
        {
            Answer(next.Asker, new EntityAnswer(next.Call.Number, null, null, FailureOf(cause)));
        }
        else
        {
            RoomCommand command = next.Call.Command is SayCommand say ? say with { Found = found.Files } : (ChangeCommand)next.Call.Command with { Original = found.Row?.Event as SaidEvent };
            Take(next.Call with { Command = command }, next.Asker, found.Row);
            _changedAt = _memory.Head;
        }
        FindNext();
    }

    /// <summary>The message's own row changes with it: old pages, and tomorrow's backups, are without what it was.</summary>
    private StoredEvent WithMessage(StoredEvent stored, StoredEvent message)
    {
        if (stored.Event is not ChangedEvent changed) return stored;
        var seq = _memory.Head;
        var now = message with { Event = changed.Apply((SaidEvent)message.Event, seq) };
        if (changed.RemovesText) now = now with { Mark = 0 };
        var rewrite = _journal.Rows.Rewrite(_room, changed.Of, now);
        return changed is DeletedEvent && message.Event is SaidEvent { Files.Count: > 0 } said
            ? stored with { Beside = [rewrite, _journal.Files.Delete(_room, changed.Of)], Dropped = said.Files }
            : stored with { Beside = [rewrite] };
    }

    private void RefuseChanges(EntityFailure why)
    {
        while (_changes.TryDequeue(out var next)) Answer(next.Asker, new EntityAnswer(next.Call.Number, null, null, why));
    }

    /// <param name="Row">The message's; null for none.</param>
    /// <param name="Cause">Why it could not be read.</param>
    private sealed record Found(StoredEvent? Row, Exception? Cause) : INoSerializationVerificationNeeded, IDeadLetterSuppression
    {
        /// <summary>With a message that is to carry some.</summary>
        public IReadOnlyList<RoomFile> Files { get; init; } = [];
    }
}
