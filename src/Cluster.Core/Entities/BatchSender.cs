using System.Collections.Concurrent;
using ActorCluster.Persistence;
using Akka.Actor;

namespace ActorCluster.Entities;

/// <summary>Batches what the entities of this node send, as one batch for each node. Thread-safe.</summary>
internal sealed class BatchSender : Batcher
{
    private const int SignalDelayMsMax = 100;

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<IActorRef, PeerNode> _peers = new();
    private readonly List<(PeerNode Peer, List<IWire> Items)> _leaving = [];
    private readonly List<PeerNode> _due = [];
    private Action<PeerNode, IReadOnlyList<IWire>> _readOwn = static (_, _) => { };
    private volatile IActorRef? _self;
    private bool _hasLateItems;

    /// <summary>Takes this node's batches; null until it serves.</summary>
    public IActorRef? Self => _self;

    /// <param name="self">Takes the batches of other nodes.</param>
    /// <param name="readOwn">Takes what entities send to their own node, one call at a time.</param>
    public void Open(IActorRef self, Action<PeerNode, IReadOnlyList<IWire>> readOwn)
    {
        _readOwn = readOwn;
        Add(self);
        _self = self;
    }

    /// <summary>Null for a node that has never sent batches: it may not understand any.</summary>
    public PeerNode? Find(IActorRef node) => _peers.GetValueOrDefault(node);

    public PeerNode Add(IActorRef node) => _peers.GetOrAdd(node, static actor => new PeerNode(actor));

    public PeerNode? Remove(IActorRef node)
    {
        if (_peers.TryRemove(node, out var peer))
            peer.IsGone = true;
        return peer;
    }

    /// <summary>Sends each node a batch, even an empty one, by which it notices if the last one was lost.</summary>
    public void Confirm()
    {
        foreach (var (_, peer) in _peers)
            if (!peer.IsSelf)
                Send(peer, null);
    }

    public void Send(PeerNode peer, IWire? item)
    {
        Append(peer, item);

        // A signal, such as typing, may be late. On a busy node it leaves with the next batch, and costs no message of its own.
        if (item is not IEntitySignal { MayBeLate: true } || peer.IsSelf)
            Queued();
        else if (Interlocked.Exchange(ref _hasLateItems, true) is false)
            _ = SendLateItemsAsync();
    }

    protected override void SendQueued()
    {
        lock (_lock)
        {
            foreach (var peer in _due)
            {
                _leaving.Insert(peer.IsSelf ? _leaving.Count : 0, (peer, peer.Waiting!));
                peer.Waiting = null;
            }
            _due.Clear();
        }
        foreach (var (peer, items) in _leaving)
            Deliver(peer, items);
        _leaving.Clear();
    }

    private void Append(PeerNode peer, IWire? item)
    {
        lock (_lock)
        {
            if (peer.Waiting is null)
                _due.Add(peer);
            peer.Waiting ??= [];
            if (item is not null)
                peer.Waiting.Add(item);
        }
    }

    private async Task SendLateItemsAsync()
    {
        await Task.Delay(SignalDelayMsMax).ConfigureAwait(false);
        Interlocked.Exchange(ref _hasLateItems, false);
        Queued();
    }

    private void Deliver(PeerNode peer, List<IWire> items)
    {
        if (peer.IsGone)
            return;
        if (peer.IsSelf)
        {
            _readOwn(peer, items);
            return;
        }

        foreach (var some in FrameBudget.Split(items, FrameBudget.SizeOf).DefaultIfEmpty(items))
            peer.Actor.Tell(new EntityBatch(++peer.Sent, some), _self);
    }
}
