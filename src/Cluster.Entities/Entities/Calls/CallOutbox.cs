using System.Runtime.InteropServices;
using ActorCluster.Persistence;

namespace ActorCluster.Entities;

/// <summary>
/// Batches outgoing calls: calls to one entity become one message, and messages to one node become one batch.
/// Thread-safe.
/// </summary>
/// <remarks>The limits of <see cref="CallTable"/> bound its size.</remarks>
/// <param name="toRegion">Sends a message through this node's shard region.</param>
/// <param name="toNode">Sends a batch directly to another node.</param>
internal sealed class CallOutbox(Action<IEntityMessage> toRegion, Action<PeerNode, EntityBatch> toNode) : Batcher
{
    private readonly Lock _lock = new();
    private readonly Dictionary<PeerNode, List<IWire>> _batches = [];
    private Dictionary<(string Key, PeerNode? Home), List<IEntityMessage>> _waiting = [];
    private Dictionary<(string Key, PeerNode? Home), List<IEntityMessage>> _outgoing = [];

    /// <summary>Queues a message. Queries must be queued here too, or they would overtake earlier commands.</summary>
    /// <param name="call">The message to send.</param>
    /// <param name="home">The node that hosts the entity; null to let the shard region find it.</param>
    public void Add(IEntityMessage call, PeerNode? home = null)
    {
        lock (_lock)
            (CollectionsMarshal.GetValueRefOrAddDefault(_waiting, (call.Key, home), out _) ??= []).Add(call);
        ScheduleSend();
    }

    protected override void SendQueued()
    {
        lock (_lock)
            (_waiting, _outgoing) = (_outgoing, _waiting);
        foreach (var ((_, home), calls) in _outgoing)
        {
            var canBundle = calls.Count > 1 && calls.TrueForAll(call => call is EntityCall);
            foreach (var message in canBundle ? Bundle(calls) : calls)
            {
                if (home is null or { IsSelf: true })
                    toRegion(message);
                else
                    (CollectionsMarshal.GetValueRefOrAddDefault(_batches, home, out _) ??= []).Add(message);
            }
        }
        foreach (var (home, items) in _batches)
        foreach (var chunk in FrameBudget.Split(items, FrameBudget.SizeOf))
            toNode(home, new EntityBatch(0, chunk));
        _outgoing.Clear();
        _batches.Clear();
    }

    private static List<IEntityMessage> Bundle(List<IEntityMessage> calls) =>
        [
            .. FrameBudget
                .Split<EntityCall>([.. calls.Cast<EntityCall>()], static call => call.Size, EntityCallBundle.CallsMax)
                .Select(chunk => new EntityCallBundle(chunk)),
        ];
}
