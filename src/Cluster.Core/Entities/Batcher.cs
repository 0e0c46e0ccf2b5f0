namespace ActorCluster.Entities;

/// <summary>Sends what has queued up while the thread pool was busy. Waits for no clock, so a single item leaves at once.</summary>
internal abstract class Batcher : IThreadPoolWorkItem
{
    private const int Idle = 0,
        Due = 1,
        Sending = 2;

    private int _state;

    void IThreadPoolWorkItem.Execute()
    {
        Interlocked.Exchange(ref _state, Sending);
        SendQueued();
        if (Interlocked.CompareExchange(ref _state, Idle, Sending) == Due)
            Queue();
    }

    /// <summary>Call after adding an item. Thread-safe.</summary>
    protected void Queued()
    {
        if (Interlocked.Exchange(ref _state, Due) == Idle)
            Queue();
    }

    /// <summary>Runs on one thread at a time.</summary>
    protected abstract void SendQueued();

    private void Queue() => ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false); // Behind all who may bring more.
}
