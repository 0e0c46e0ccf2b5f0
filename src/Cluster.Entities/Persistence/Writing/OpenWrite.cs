namespace ActorCluster.Persistence;

/// <summary>An event that may share a commit with earlier or later events of its actor.</summary>
internal interface ISharesCommit
{
    /// <summary>Lets later events join this event's write. Only the first new event of a write has it.</summary>
    OpenWrite? Open { get; }

    /// <summary>Whether an earlier write has committed this event, so that the journal only acknowledges it.</summary>
    bool IsStored { get; }
}

/// <summary>The events that an actor has decided on while its write waits for a commit. Thread-safe.</summary>
/// <remarks>
/// Akka.Persistence keeps one write of an actor in flight, so these events would need another commit. Instead, the
/// journal adds them to the waiting write when its commit begins. They then succeed or fail with that write.
/// </remarks>
internal sealed class OpenWrite
{
    private readonly Lock _lock = new();
    private List<object>? _offered;
    private bool _isClosed;

    /// <summary>How many of the offered events the write includes. Read it after the write has succeeded.</summary>
    public int Joined { get; set; }

    /// <summary>Offers all events that follow the write. Each list must begin with the previous one.</summary>
    public void Offer(IReadOnlyList<object> events)
    {
        lock (_lock)
        {
            for (var i = _offered?.Count ?? 0; i < events.Count && !_isClosed; i++)
                (_offered ??= []).Add(events[i]);
        }
    }

    /// <summary>Returns the offered events, and ignores later offers.</summary>
    public IReadOnlyList<object> Close()
    {
        lock (_lock)
        {
            _isClosed = true;
            return _offered ?? (IReadOnlyList<object>)[];
        }
    }
}
