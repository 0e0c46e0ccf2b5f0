using ActorCluster.Common;

namespace ActorCluster.Feed;

/// <summary>
/// An event that waits for delivery. It does not hold the content, because that may be erased before the event is
/// delivered.
/// </summary>
/// <param name="Position">The event's journal position (<c>ordering</c>).</param>
/// <param name="Created">When the event's row was written, in ticks.</param>
/// <param name="DueAt">The earliest delivery time, on the clock of the <see cref="FeedBacklog"/>.</param>
internal readonly record struct FeedSlot(long Position, long Created, TimeSpan DueAt);

/// <summary>
/// The queue of one room's events that a feed handler has yet to receive. It is never empty. The lock of
/// <see cref="FeedBacklog"/> guards it.
/// </summary>
internal sealed class FeedLane(string room)
{
    public string Room => room;

    /// <summary>The first waiting events. Further ones are read from the journal when these run out.</summary>
    public Queue<FeedSlot> Slots { get; } = new();

    /// <summary>The sequence number of the last event that was considered for <see cref="Slots"/>.</summary>
    public long QueuedSeq { get; set; }

    /// <summary>Up to this position, all waiting events of the room are in <see cref="Slots"/>.</summary>
    public long QueuedTo { get; set; }

    /// <summary>The journal position beyond which no event of the room is waiting.</summary>
    public long Newest { get; set; }

    public bool HasMoreInJournal => QueuedTo < Newest;

    /// <summary>The delivery of the first slot. The backlog sets it as soon as it has added that slot.</summary>
    public FeedTurn Turn { get; set; } = null!;
}

/// <summary>The delivery of one event, across all its attempts.</summary>
internal sealed class FeedTurn(FeedLane lane, FeedSlot slot)
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMilliseconds(250);

    private RestartPause? _backoff;

    public FeedLane Lane => lane;

    public FeedSlot Slot => slot;

    /// <summary>The last failure, or null if no attempt has failed.</summary>
    public StuckEvent? Stuck { get; private set; }

    /// <summary>Completes when an operator skips the event. Null unless the event is stuck.</summary>
    public TaskCompletionSource? Skipped { get; private set; }

    /// <summary>Whether an operator has asked for an immediate retry.</summary>
    public bool IsUrgent { get; set; }

    /// <summary>The recipients for whom the handler has already succeeded. A retry leaves them out.</summary>
    public HashSet<string> DeliveredTo => field ??= new(StringComparer.Ordinal);

    /// <summary>Records a failure, and returns the pause before the next attempt.</summary>
    public TimeSpan Fail(StuckEvent stuck)
    {
        Stuck = stuck;
        Skipped ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
        _backoff ??= new RestartPause(s_firstPause);
        return _backoff.After(TimeSpan.Zero);
    }
}
