namespace ActorCluster.SignalR;

/// <summary>
/// A queue of tasks that each complete when a stream reaches a position, or when a deadline passes. Not thread-safe.
/// </summary>
/// <remarks>
/// Only the first waiter is examined, so each call to <see cref="Add"/> must pass a position and a deadline that are
/// not below those of the previous call.
/// </remarks>
internal sealed class Waiters
{
    private readonly Queue<(long Position, TimeSpan Deadline, TaskCompletionSource Done)> _waiting = [];

    public bool IsEmpty => _waiting.Count == 0;

    public Task Add(long position, TimeSpan deadline)
    {
        var done = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _waiting.Enqueue((position, deadline, done));
        return done.Task;
    }

    /// <summary>Completes the tasks whose position has been reached or whose deadline has passed.</summary>
    public void Release(long position, TimeSpan now = default)
    {
        while (_waiting.TryPeek(out var first) && (first.Position <= position || first.Deadline <= now))
            _waiting.Dequeue().Done.SetResult();
    }
}
