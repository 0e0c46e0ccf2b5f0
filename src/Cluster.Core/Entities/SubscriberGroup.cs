namespace ActorCluster.Entities;

/// <summary>Reads an entity's events from this node's relay.</summary>
internal interface IRelaySubscriber
{
    /// <summary>There may be something to read. It is called under no lock, and other subscribers wait behind it.</summary>
    void Changed(IEntityListener relay);
}

/// <summary>
/// Subscribers that are woken by one item of the thread pool: to queue each of a thousand would cost more than their work.
/// </summary>
/// <remarks>They are added and removed under the relay's lock.</remarks>
internal sealed class SubscriberGroup(IEntityListener relay) : IThreadPoolWorkItem
{
    private const int Size = 32; // What waits behind a group waits for its sends, a few microseconds each.

    private volatile IRelaySubscriber[] _subscribers = [];
    private int _isScheduled;

    public bool IsFull => _subscribers.Length >= Size;

    public bool IsMany => _subscribers.Length >= Size / 2;

    public bool IsEmpty => _subscribers.Length == 0;

    public bool IsSingle => _subscribers.Length == 1;

    public IEnumerable<IRelaySubscriber> Subscribers => _subscribers;

    public void Add(IRelaySubscriber subscriber) => _subscribers = [.. _subscribers, subscriber];

    public bool Remove(IRelaySubscriber subscriber)
    {
        var before = _subscribers;
        var at = Array.IndexOf(before, subscriber);
        if (at < 0)
            return false;
        _subscribers = [.. before.AsSpan(0, at), .. before.AsSpan(at + 1)];
        return true;
    }

    public void Schedule()
    {
        if (Volatile.Read(ref _isScheduled) == 0 && Interlocked.Exchange(ref _isScheduled, 1) == 0)
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref _isScheduled, 0); // First: what comes while the subscribers read wakes them again.
        foreach (var subscriber in _subscribers)
            subscriber.Changed(relay);
    }
}
