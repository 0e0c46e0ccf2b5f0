using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>Tracks an entity's events from their decision until Akka.Persistence acknowledges them.</summary>
/// <remarks>
/// One write is in flight at a time. Later events are offered to it (see <see cref="OpenWrite"/>), and are then part of
/// the next write, in which the journal skips those that it has stored. Not thread-safe.
/// </remarks>
internal sealed class EntityWrites
{
    private List<JournalEvent>? _next;
    private OpenWrite? _open;
    private int _unacknowledged;

    /// <summary>Whether events wait for the next write.</summary>
    public bool HasNext => _next is not null;

    public void Add(JournalEvent decided) => (_next ??= []).Add(decided);

    /// <summary>
    /// Returns the events to persist now; null if a write is in flight. Call it only between turns, so that a turn's
    /// events stay together.
    /// </summary>
    public List<JournalEvent>? TakeNext(CancellationToken abandoned)
    {
        if (_next is not { } events)
            return null;
        if (_unacknowledged > 0)
        {
            _open?.Offer(events);
            return null;
        }

        _next = null;
        _unacknowledged = events.Count;
        if (events.Find(static one => !one.IsStored) is { } first)
        {
            first.Abandoned = abandoned;
            first.Open = _open = new OpenWrite();
        }

        return events;
    }

    /// <summary>Handles an event's acknowledgement. Returns true if it is the last of its write.</summary>
    /// <param name="acknowledged">The event.</param>
    /// <param name="onCommitted">Called once for each event, in order, as soon as it is known to be committed.</param>
    public bool Acknowledge(JournalEvent acknowledged, Action<JournalEvent> onCommitted)
    {
        if (!acknowledged.IsStored)
            onCommitted(acknowledged);
        if (--_unacknowledged > 0)
            return false;
        for (var i = 0; i < _open?.Joined; i++)
        {
            _next![i].IsStored = true;
            onCommitted(_next[i]);
        }

        _open = null;
        return true;
    }
}
