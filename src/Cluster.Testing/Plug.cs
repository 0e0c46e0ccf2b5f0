using System.Data.Common;
using Akka.Actor.Setup;

namespace ActorCluster.Testing;

/// <summary>What a node's actors and its calls to the store go through, and a test can pull.</summary>
internal sealed class Plug : Setup
{
    private TaskCompletionSource? _frozen;

    public bool IsStoreCut { get; set; }

    public bool IsFrozen => !Thawed.IsCompleted;

    public Task Thawed => Volatile.Read(ref _frozen)?.Task ?? Task.CompletedTask;

    public void Freeze() =>
        Interlocked.CompareExchange(ref _frozen, new(TaskCreationOptions.RunContinuationsAsynchronously), null);

    public void Thaw() => Interlocked.Exchange(ref _frozen, null)?.SetResult();

    public async Task ReachStoreAsync()
    {
        await Thawed.ConfigureAwait(false);
        if (IsStoreCut)
            throw new StoreCutException();
    }

    private sealed class StoreCutException() : DbException("The test has disconnected this node from the database.")
    {
        public override bool IsTransient => true;
    }
}
