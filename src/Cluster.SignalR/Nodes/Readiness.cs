namespace ActorCluster.SignalR;

/// <summary>
/// Delays calls until the node has joined the cluster, and rejects them once it has left. Thread-safe.
/// </summary>
internal sealed class Readiness(NodeContext node)
{
    public const string Stopped = "This node has left the cluster, so its SignalR backplane has stopped.";

    public const string NotJoined = "the node has not joined a cluster; check its seed nodes or its discovery";

    private const int WaitingMax = 50_000;

    private readonly TaskCompletionSource _decided = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile string _notReadyReason = "its actor system has not started";
    private volatile bool _hasStopped;
    private int _waiting;

    /// <summary>Whether the node has either joined or stopped.</summary>
    public bool IsDecided => _decided.Task.IsCompleted;

    public bool IsReady => IsDecided && !_hasStopped;

    /// <summary>
    /// Sets the reason why the node is not ready. It is a clause for the error message of calls that fail.
    /// </summary>
    public void SetNotReadyReason(string reason) => _notReadyReason = reason;

    /// <summary>Marks the node as ready, which releases the waiting calls.</summary>
    public void Open() => _decided.TrySetResult();

    public void Stop()
    {
        _hasStopped = true;
        _decided.TrySetResult();
    }

    /// <summary>Waits until the node is ready, for at most <see cref="ClusterBackplaneOptions.Timeout"/>.</summary>
    /// <exception cref="InvalidOperationException">The node has not joined in time, or has left.</exception>
    public ValueTask WaitAsync(CancellationToken cancel)
    {
        cancel.ThrowIfCancellationRequested();
        return IsReady ? default : new(WaitForJoinAsync(cancel));
    }

    private async Task WaitForJoinAsync(CancellationToken cancel)
    {
        try
        {
            if (Interlocked.Increment(ref _waiting) > WaitingMax)
                throw NotReady($"and {WaitingMax} calls are waiting for it");
            await _decided.Task.WaitAsync(node.Options.Timeout, node.Time, cancel).ConfigureAwait(false);
        }
        catch (TimeoutException)
        {
            throw NotReady($"after {node.Options.Timeout.TotalSeconds:0} s");
        }
        finally
        {
            Interlocked.Decrement(ref _waiting);
        }
        if (_hasStopped)
            throw new InvalidOperationException(Stopped);
    }

    private InvalidOperationException NotReady(string when) =>
        new($"The SignalR backplane of this node is not ready {when}: {_notReadyReason}. The call had no effect.");
}
