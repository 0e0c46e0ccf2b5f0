using System.Collections.Concurrent;
using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>
/// Collects the messages that this node's entities send, and sends one batch to each node. Thread-safe.
/// </summary>
internal sealed class BatchSender : Batcher
{
    /// <summary>The longest time that a signal, such as typing, waits for a batch to join.</summary>
    private const int SignalDelayMsMax = 100;

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<IActorRef, PeerNode> _peers = new();
    private readonly List<(PeerNode Peer, List<IWire> Items)> _outgoing = [];
    private readonly List<PeerNode> _peersWithItems = [];
    private Action<PeerNode, IReadOnlyList<IWire>> _receiveLocal = static (_, _) => { };
    private volatile IActorRef? _self;
    private bool _hasDelayedItems;

    /// <summary>This node's inbox actor, which receives batches; null until <see cref="Open"/> is called.</summary>
    public IActorRef? Self => _self;

    /// <summary>Starts sending, and registers this node as a peer of itself.</summary>
    /// <param name="self">The actor that receives batches from other nodes.</param>
    /// <param name="receiveLocal">
    /// Receives the items that entities send to their own node. Its calls never overlap.
    /// </param>
    public void Open(IActorRef self, Action<PeerNode, IReadOnlyList<IWire>> receiveLocal)
    {
        _receiveLocal = receiveLocal;
        Add(self);
        _self = self;
    }

    /// <summary>
    /// Returns the peer with this inbox actor; null if that node has never sent a batch, and so may not understand
    /// batches.
    /// </summary>
    public PeerNode? Find(IActorRef node) => _peers.GetValueOrDefault(node);

    public PeerNode Add(IActorRef node) => _peers.GetOrAdd(node, static actor => new PeerNode(actor));

    public PeerNode? Remove(IActorRef node)
    {
        if (_peers.TryRemove(node, out var peer))
            peer.IsGone = true;
        return peer;
    }

    /// <summary>
    /// Sends a batch to every other node, even an empty one. Its number reveals whether the previous batch was lost.
    /// </summary>
    public void SendHeartbeats()
    {
        foreach (var (_, peer) in _peers)
            if (!peer.IsSelf)
                Send(peer, null);
    }

    /// <summary>Queues an item for a node. A null item only causes a batch to be sent.</summary>
    public void Send(PeerNode peer, IWire? item)
    {
        Append(peer, item);

        // A signal, such as typing, may be delayed. On a busy node it then joins the next batch, instead of causing a
        // batch of its own.
        if (item is not IEntitySignal { MayBeLate: true } || peer.IsSelf)
            ScheduleSend();
        else if (Interlocked.Exchange(ref _hasDelayedItems, true) is false)
            _ = SendDelayedItemsAsync();
    }

    protected override void SendQueued()
    {
        lock (_lock)
        {
            foreach (var peer in _peersWithItems)
            {
                // The items for this node go last, so that the other nodes' batches are sent before they are handled.
                _outgoing.Insert(peer.IsSelf ? _outgoing.Count : 0, (peer, peer.Waiting!));
                peer.Waiting = null;
            }
            _peersWithItems.Clear();
        }
        foreach (var (peer, items) in _outgoing)
            Deliver(peer, items);
        _outgoing.Clear();
    }

    private void Append(PeerNode peer, IWire? item)
    {
        lock (_lock)
        {
            if (peer.Waiting is null)
                _peersWithItems.Add(peer);
            peer.Waiting ??= [];
            if (item is not null)
                peer.Waiting.Add(item);
        }
    }

    private async Task SendDelayedItemsAsync()
    {
        await Task.Delay(SignalDelayMsMax).ConfigureAwait(false);
        Interlocked.Exchange(ref _hasDelayedItems, false);
        ScheduleSend();
    }

    private void Deliver(PeerNode peer, List<IWire> items)
    {
        if (peer.IsGone)
            return;
        if (peer.IsSelf)
        {
            _receiveLocal(peer, items);
            return;
        }

        foreach (var chunk in FrameBudget.Split(items, FrameBudget.SizeOf).DefaultIfEmpty(items))
            peer.Actor.Tell(new EntityBatch(++peer.LastSentNumber, chunk), _self);
    }
}
