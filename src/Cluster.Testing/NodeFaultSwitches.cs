using System.Data.Common;
using Akka.Actor.Setup;

namespace ActorCluster.Testing;

/// <summary>
/// The fault injection switches of one test node. The node's actors and database calls pass through them, so that a
/// test can freeze the node or disconnect it from the database.
/// </summary>
internal sealed class NodeFaultSwitches : Setup
{
    private TaskCompletionSource? _frozen;

    public bool IsStoreDisconnected { get; set; }

    public bool IsFrozen => !Thawed.IsCompleted;

    /// <summary>A task that completes when the node is not frozen.</summary>
    public Task Thawed => Volatile.Read(ref _frozen)?.Task ?? Task.CompletedTask;

    public void Freeze() =>
        Interlocked.CompareExchange(ref _frozen, new(TaskCreationOptions.RunContinuationsAsynchronously), null);

    public void Thaw() => Interlocked.Exchange(ref _frozen, null)?.SetResult();

    /// <summary>
    /// Runs before each database call. It waits while the node is frozen, and throws while it is disconnected from the
    /// database.
    /// </summary>
    public async Task BeforeStoreCallAsync()
    {
        await Thawed.ConfigureAwait(false);
        if (IsStoreDisconnected)
            throw new StoreDisconnectedException();
    }

    private sealed class StoreDisconnectedException()
        : DbException("The test has disconnected this node from the database.")
    {
        public override bool IsTransient => true;
    }
}
