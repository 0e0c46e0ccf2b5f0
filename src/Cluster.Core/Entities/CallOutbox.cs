using System.Runtime.InteropServices;
using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>Batches calls: those to one entity become one message, and those to one node one batch. Thread-safe.</summary>
/// <remarks><see cref="CallTable"/> bounds it.</remarks>
/// <param name="toRegion">Takes what goes through this node's shard regions.</param>
/// <param name="toNode">Takes what goes straight to another node.</param>
internal sealed class CallOutbox(Action<IEntityMessage> toRegion, Action<PeerNode, EntityBatch> toNode) : Batcher
{
    private readonly Lock _lock = new();
    private readonly Dictionary<PeerNode, List<IWire>> _batches = [];
    private Dictionary<(string Key, PeerNode? Home), List<IEntityMessage>> _waiting = [];
    private Dictionary<(string Key, PeerNode? Home), List<IEntityMessage>> _leaving = [];

    /// <summary>Queries go this way too, or they would overtake the call before them.</summary>
    /// <param name="call">What is sent.</param>
    /// <param name="home">The entity's node; null to let the region find it.</param>
    public void Add(IEntityMessage call, PeerNode? home = null)
    {
        lock (_lock)
            (CollectionsMarshal.GetValueRefOrAddDefault(_waiting, (call.Key, home), out _) ??= []).Add(call);
        Queued();
    }

    protected override void SendQueued()
    {
        lock (_lock)
            (_waiting, _leaving) = (_leaving, _waiting);
        foreach (var ((_, home), calls) in _leaving)
        {
            foreach (
                var message in calls.Count == 1 || calls.Exists(call => call is not EntityCall) ? calls : Bundled(calls)
            )
            {
                if (home is null or { IsSelf: true })
                    toRegion(message);
                else
                    (CollectionsMarshal.GetValueRefOrAddDefault(_batches, home, out _) ??= []).Add(message);
            }
        }
        foreach (var (home, items) in _batches)
        foreach (var some in FrameBudget.Split(items, FrameBudget.SizeOf))
            toNode(home, new EntityBatch(0, some));
        _leaving.Clear();
        _batches.Clear();
    }

    private static List<IEntityMessage> Bundled(List<IEntityMessage> calls) =>
        [
            .. FrameBudget
                .Split<EntityCall>([.. calls.Cast<EntityCall>()], static call => call.Size, EntityCallBundle.CallsMax)
                .Select(some => new EntityCallBundle(some)),
        ];
}
