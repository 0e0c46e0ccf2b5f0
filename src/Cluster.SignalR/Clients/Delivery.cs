namespace ActorCluster.SignalR;

/// <summary>
/// Collects the flushes and waits that a sender performs for this node's clients, after it has queued its message and
/// released <see cref="NodeContext.Gate"/>.
/// </summary>
/// <param name="caller">The queue of the client whose hub method is sending, or null.</param>
internal sealed class Delivery(ClientQueue? caller)
{
    private const int BackpressureThresholdBytes = 64 * 1024;

    private List<ClientQueue>? _toFlush;

    // The recipient's queue with the smallest backlog.
    private ClientQueue? _fastest;
    private bool _isForCaller;

    /// <summary>Registers a recipient's queue.</summary>
    /// <returns>
    /// True if the sender will flush this queue. The sender always flushes the calling client's queue. It flushes all
    /// other queues too if <paramref name="isQuiet"/> is true, which means that the node's message rate is too low for
    /// batching.
    /// </returns>
    public bool ClaimFlush(ClientQueue queue, bool isQuiet)
    {
        if (_fastest is null || queue.Backlog < _fastest.Backlog)
            _fastest = queue;
        if (queue == caller)
            return _isForCaller = true;
        if (isQuiet)
            (_toFlush ??= []).Add(queue);
        return isQuiet;
    }

    /// <summary>Flushes the collected queues, and applies backpressure to the sender.</summary>
    /// <param name="isLocalOnly">
    /// Whether all recipients are on this node, so that waiting for the fastest of them delays no other recipient.
    /// </param>
    public async ValueTask CompleteAsync(bool isLocalOnly)
    {
        _toFlush?.ForEach(queue => queue.Flush());
        // Without this wait, the result of the hub method would overtake the message.
        if (_isForCaller)
            await caller!.FlushWithBackpressureAsync().ConfigureAwait(false);
        // Without this wait, a loop of sends would outrun all its recipients, and they would be closed as too slow.
        else if (isLocalOnly && _fastest is { Backlog: > BackpressureThresholdBytes })
            await _fastest.FlushWithBackpressureAsync().ConfigureAwait(false);
    }
}
