namespace ActorCluster.Entities;

/// <summary>
/// A group of subscribers that one thread pool work item wakes. With a thousand subscribers, a work item for each would
/// cost more than their work.
/// </summary>
/// <remarks>Subscribers are added and removed under the fanout's lock.</remarks>
internal sealed class SubscriberGroup(IEntityListener fanout) : IThreadPoolWorkItem
{
    /// <summary>
    /// The maximum number of subscribers in a group. It is small because a group occupies its thread until all its
    /// subscribers have sent their frames, which takes a few microseconds each.
    /// </summary>
    private const int Size = 32;

    private volatile IFanoutSubscriber[] _subscribers = [];
    private int _isScheduled;

    public bool IsFull => _subscribers.Length >= Size;

    public bool IsAtLeastHalfFull => _subscribers.Length >= Size / 2;

    public bool IsEmpty => _subscribers.Length == 0;

    public bool IsSingle => _subscribers.Length == 1;

    public IEnumerable<IFanoutSubscriber> Subscribers => _subscribers;

    public void Add(IFanoutSubscriber subscriber) => _subscribers = [.. _subscribers, subscriber];

    public bool Remove(IFanoutSubscriber subscriber)
    {
        var before = _subscribers;
        var index = Array.IndexOf(before, subscriber);
        if (index < 0)
            return false;
        _subscribers = [.. before.AsSpan(0, index), .. before.AsSpan(index + 1)];
        return true;
    }

    public void Schedule()
    {
        if (Volatile.Read(ref _isScheduled) == 0 && Interlocked.Exchange(ref _isScheduled, 1) == 0)
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }

    void IThreadPoolWorkItem.Execute()
    {
        // Reset the flag first, so that an event which arrives while the subscribers read wakes them again.
        Interlocked.Exchange(ref _isScheduled, 0);
        foreach (var subscriber in _subscribers)
            subscriber.OnChanged(fanout);
    }
}
