namespace ActorCluster.SignalR;

/// <summary>What a sender has to do for this node's clients, once its message is queued and it has left the gate.</summary>
/// <param name="caller">The client whose hub method sends, if any.</param>
internal sealed class Delivery(ClientQueue? caller)
{
    private const int PacedAboveBytes = 64 * 1024;

    private List<ClientQueue>? _due;
    private ClientQueue? _fastest;
    private bool _isForCaller;

    /// <returns>True if the sender flushes this queue: its caller's always, and on a quiet node all.</returns>
    public bool Takes(ClientQueue queue, bool isQuiet)
    {
        if (_fastest is null || queue.Backlog < _fastest.Backlog)
            _fastest = queue;
        if (queue == caller)
            return _isForCaller = true;
        if (isQuiet)
            (_due ??= []).Add(queue);
        return isQuiet;
    }

    /// <param name="isLocalOnly">No other node has a recipient, so waiting for the fastest one here delays nobody.</param>
    public async ValueTask CompleteAsync(bool isLocalOnly)
    {
        _due?.ForEach(queue => queue.Flush());
        // Otherwise the result of the hub method would overtake the message.
        if (_isForCaller)
            await caller!.KeepPaceAsync().ConfigureAwait(false);
        // Otherwise a loop of sends would outrun all of its recipients, and they would be closed.
        else if (isLocalOnly && _fastest is { Backlog: > PacedAboveBytes })
            await _fastest.KeepPaceAsync().ConfigureAwait(false);
    }
}
