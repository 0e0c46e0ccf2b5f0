using ActorCluster.Common;

namespace ActorCluster.Feed;

/// <summary>An event that waits. It has no content, which may be erased before its turn comes.</summary>
/// <param name="Position">Its <c>ordering</c>.</param>
/// <param name="Created">When its row was written, in ticks.</param>
/// <param name="DueAt">It is not delivered earlier, by the backlog's time.</param>
internal readonly record struct FeedSlot(long Position, long Created, TimeSpan DueAt);

/// <summary>The events of one room that a handler has yet to get; at least one. <see cref="FeedBacklog"/> guards it.</summary>
internal sealed class FeedLane(string room)
{
    public string Room => room;

    /// <summary>The first of them. The others are read from the journal when these run out.</summary>
    public Queue<FeedSlot> Slots { get; } = new();

    /// <summary>The sequence number of the last event that was considered for <see cref="Slots"/>.</summary>
    public long QueuedSeq { get; set; }

    /// <summary>Up to this position, all waiting events of the room are in <see cref="Slots"/>.</summary>
    public long QueuedTo { get; set; }

    /// <summary>No event of the room waits beyond this position.</summary>
    public long Newest { get; set; }

    public bool HasMoreInJournal => QueuedTo < Newest;

    /// <summary>The delivery of the first slot.</summary>
    public FeedTurn Turn { get; set; } = null!;
}

/// <summary>The delivery of one event, through all its attempts.</summary>
internal sealed class FeedTurn(FeedLane lane, FeedSlot slot)
{
    private static readonly TimeSpan s_firstPause = TimeSpan.FromMilliseconds(250);

    private RestartPause? _pauses;

    public FeedLane Lane => lane;

    public FeedSlot Slot => slot;

    /// <summary>Null until an attempt has failed.</summary>
    public StuckEvent? Stuck { get; private set; }

    /// <summary>Completes when an operator skips the event. Only a stuck event has it.</summary>
    public TaskCompletionSource? Skipped { get; private set; }

    /// <summary>An operator wants the next attempt at once.</summary>
    public bool IsUrgent { get; set; }

    /// <summary>The recipients whom a retry leaves out.</summary>
    public HashSet<string> Served => field ??= new(StringComparer.Ordinal);

    /// <summary>Notes a failure, and returns the pause before the next attempt.</summary>
    public TimeSpan Fail(StuckEvent stuck)
    {
        Stuck = stuck;
        Skipped ??= new(TaskCreationOptions.RunContinuationsAsynchronously);
        _pauses ??= new RestartPause(s_firstPause);
        return _pauses.After(TimeSpan.Zero);
    }
}
