namespace ActorCluster.SignalR;

/// <summary>Writes notices to the other nodes, and bounds their backlogs. Callers hold the gate, except for <see cref="Flush"/>.</summary>
internal sealed class Mesh(NodeContext node) : IFlushable
{
    private readonly Flusher _flusher = new(() => TimeSpan.Zero);
    private readonly NoticeWriter _writer = new();
    private readonly List<Peer> _recipients = [];
    private readonly List<Frame> _frames = [];
    private readonly List<Peer> _addressees = [];
    private bool _isFlushDue;

    public List<Peer> Peers { get; } = [];

    public Peer? Find(long uid)
    {
        foreach (var peer in Peers)
            if (peer.Uid == uid)
                return peer;
        return null;
    }

    /// <summary>The node that has a connection; null if none is known to.</summary>
    public Peer? OwnerOf(long hub, string connection) =>
        Peers.Find(peer => peer.Table[hub].Find(connection) is not null);

    /// <summary>Begins a peer's stream with this node's connections.</summary>
    public void Introduce(Peer peer, NodeTable local)
    {
        foreach (var notice in local.Snapshot())
            peer.Link.Write(_writer.Encode(notice));
        peer.SnapshotBytes = peer.Link.Backlog;
        FlushSoon();
    }

    public void Post(Peer peer, Notice notice) => Write(peer, _writer.Encode(notice), node.Now);

    /// <summary>Tells all nodes of a change in this node's table. Completes when each of them routes accordingly.</summary>
    public Task PublishAsync(Notice change)
    {
        var now = node.Now;
        var entry = _writer.Encode(change);
        List<Task> settled = [];
        foreach (var peer in Peers)
        {
            Write(peer, entry, now);
            settled.Add(peer.Link.SettledAsync(now));
        }
        return Task.WhenAll(settled);
    }

    /// <summary>Queues a message for the nodes that may have a recipient.</summary>
    /// <returns>Null if there is none. Otherwise it holds up the sender while one of them is behind.</returns>
    /// <exception cref="IOException">A node that answers has a full backlog. Nothing is queued.</exception>
    public Task? Send(Notice.Send message)
    {
        var now = node.Now;
        _recipients.Clear();
        foreach (var peer in Peers)
        {
            if (!peer.MayHave(message.Target, now))
                continue;
            ExpectRoom(peer, now);
            _recipients.Add(peer);
        }
        if (_recipients.Count == 0)
            return null;

        var entry = _writer.Encode(message);
        List<Task>? behind = null;
        foreach (var peer in _recipients)
        {
            Write(peer, entry, now);
            if (peer.Link.Backlog > Link.WindowBytes && peer.Link.IsResponsive(now))
                (behind ??= []).Add(peer.Link.SettledAsync(now));
        }
        _recipients.Clear();
        return behind is null ? Task.CompletedTask : Task.WhenAll(behind);
    }

    /// <exception cref="IOException">The node answers, and has a full backlog.</exception>
    public void ExpectRoom(Peer peer, TimeSpan now)
    {
        if (!IsFull(peer) || !peer.Link.IsResponsive(now))
            return;
        throw new IOException(
            $"The message was sent to nobody: more than {node.Options.MaxNodeBacklogBytes} bytes wait for node {peer.Name}. "
                + $"Await each send, or raise {nameof(ClusterBackplaneOptions.MaxNodeBacklogBytes)}."
        );
    }

    public void FlushSoon()
    {
        if (_isFlushDue)
            return;
        _isFlushDue = true;
        _flusher.Add(this);
    }

    /// <summary>Only the flusher calls it, which keeps the frames in order.</summary>
    public void Flush()
    {
        lock (node.Gate)
        {
            _isFlushDue = false;
            var now = node.Now;
            foreach (var peer in Peers)
            {
                peer.Link.TakeFrames(now, _frames);
                while (_addressees.Count < _frames.Count)
                    _addressees.Add(peer);
            }
        }
        for (var i = 0; i < _frames.Count; i++)
            _addressees[i].Send(_frames[i]);
        _frames.Clear();
        _addressees.Clear();
    }

    private bool IsFull(Peer peer)
    {
        peer.SnapshotBytes = Math.Min(peer.SnapshotBytes, peer.Link.Backlog);
        return peer.Link.Backlog - peer.SnapshotBytes > node.Options.MaxNodeBacklogBytes;
    }

    private void Write(Peer peer, ReadOnlySpan<byte> entry, TimeSpan now)
    {
        if (IsFull(peer) && !peer.Link.IsResponsive(now))
            Suspend(peer);
        peer.Link.Write(entry);
        FlushSoon();
    }

    private void Suspend(Peer peer)
    {
        peer.Link.Suspend();
        node.LogLater(log => log.BacklogDropped(peer.Name));
    }
}
