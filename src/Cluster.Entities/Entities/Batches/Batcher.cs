namespace ActorCluster.Entities;

/// <summary>
/// A base class that sends, in one go, all items that were queued while the thread pool was busy. It uses no timer, so
/// a single item is sent at once.
/// </summary>
internal abstract class Batcher : IThreadPoolWorkItem
{
    // The values of _state. Due means that items were added since the last run of SendQueued began.
    private const int Idle = 0;
    private const int Due = 1;
    private const int Sending = 2;

    private int _state;

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref _state, Sending);
        SendQueued();
        if (Interlocked.CompareExchange(ref _state, Idle, Sending) == Due)
            QueueOnThreadPool();
    }

    /// <summary>Schedules <see cref="SendQueued"/>. Call it after adding an item. Thread-safe.</summary>
    protected void ScheduleSend()
    {
        if (Interlocked.Exchange(ref _state, Due) == Idle)
            QueueOnThreadPool();
    }

    /// <summary>Sends all queued items. It runs on one thread at a time.</summary>
    protected abstract void SendQueued();

    /// <summary>Uses the global queue, so that work items which may add more items run first.</summary>
    private void QueueOnThreadPool() => ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
}
