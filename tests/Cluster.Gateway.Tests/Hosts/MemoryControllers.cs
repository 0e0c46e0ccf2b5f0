using ActorCluster.Controller;
using ActorCluster.Hosting;

namespace ActorCluster.Gateway.Tests.Hosts;

/// <summary>One controller, which goes to node2 and nowhere else.</summary>
internal sealed class MemoryControllers : IControllers
{
    private Task _go = Task.CompletedTask;
    private int _waiting;

    public int Waiting => _waiting;

    public IReadOnlyList<SingletonStatus> Status => [new SingletonStatus("report", "node1", 7, ["node1", "node2"])];

    /// <summary>No switch ends before the result is set.</summary>
    public TaskCompletionSource HoldUp()
    {
        var go = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _go = go.Task;
        return go;
    }

    public async Task<SwitchResult> SwitchAsync(string name, string to, long term, CancellationToken cancel = default)
    {
        Interlocked.Increment(ref _waiting);
        await _go;
        Interlocked.Decrement(ref _waiting);
        return to == "node2"
            ? new SwitchResult(true, term + 1, "")
            : new SwitchResult(false, term, $"{to} is not a live member.");
    }
}
