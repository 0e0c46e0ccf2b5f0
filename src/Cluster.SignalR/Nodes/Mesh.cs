namespace ActorCluster.SignalR;

/// <summary>
/// Writes notices (see <see cref="Notice"/>) to the other nodes, and limits each node's backlog, the bytes that it has
/// not acknowledged yet. Callers must hold <see cref="NodeContext.Gate"/>, except for <see cref="Flush"/>.
/// </summary>
internal sealed class Mesh(NodeContext node) : IFlushable
{
    private readonly Flusher _flusher = new(() => TimeSpan.Zero);
    private readonly NoticeWriter _writer = new();
    private readonly List<Peer> _recipients = [];
    private readonly List<Frame> _frames = [];
    private readonly List<Peer> _frameRecipients = [];
    private bool _isFlushDue;

    public List<Peer> Peers { get; } = [];

    public Peer? Find(long uid)
    {
        foreach (var peer in Peers)
            if (peer.Uid == uid)
                return peer;
        return null;
    }

    /// <summary>Returns the node that has a connection, or null if no node is known to have it.</summary>
    public Peer? FindOwner(long hub, string connection) =>
        Peers.Find(peer => peer.Table[hub].Find(connection) is not null);

    /// <summary>Starts the stream to a peer with a snapshot of this node's connections.</summary>
    public void SendSnapshot(Peer peer, NodeTable local)
    {
        foreach (var notice in local.Snapshot())
            peer.Link.Write(_writer.Encode(notice));
        peer.SnapshotBytes = peer.Link.Backlog;
        FlushSoon();
    }

    /// <summary>Queues a notice for one peer, without waiting for it to arrive.</summary>
    public void Post(Peer peer, Notice notice) => Write(peer, _writer.Encode(notice), node.Now);

    /// <summary>
    /// Publishes a change of this node's connections to all other nodes. Completes when each of them has applied it, or
    /// has stopped routing by its copy of the connections (see <see cref="Link"/>).
    /// </summary>
    public Task PublishAsync(Notice change)
    {
        var now = node.Now;
        var entry = _writer.Encode(change);
        List<Task> applied = [];
        foreach (var peer in Peers)
        {
            Write(peer, entry, now);
            applied.Add(peer.Link.WaitUntilAppliedAsync(now));
        }
        return Task.WhenAll(applied);
    }

    /// <summary>Queues a message for the nodes that may have a recipient.</summary>
    /// <returns>
    /// Null if there is no such node. Otherwise a task that applies backpressure to the sender while one of the nodes
    /// is behind.
    /// </returns>
    /// <exception cref="IOException">A responsive node has a full backlog. Nothing is queued.</exception>
    public Task? Send(Notice.Send message)
    {
        var now = node.Now;
        _recipients.Clear();
        foreach (var peer in Peers)
        {
            if (!peer.MayHave(message.Target, now))
                continue;
            ThrowIfBacklogFull(peer, now);
            _recipients.Add(peer);
        }
        if (_recipients.Count == 0)
            return null;

        var entry = _writer.Encode(message);
        // A sender must wait before the backlog is full, or its next send would be refused.
        var waitAbove = Math.Min(Link.WindowBytes, node.Options.MaxNodeBacklogBytes);
        List<Task>? backpressure = null;
        foreach (var peer in _recipients)
        {
            Write(peer, entry, now);
            if (peer.Link.Backlog > waitAbove && peer.Link.IsResponsive(now))
                (backpressure ??= []).Add(peer.Link.WaitUntilAppliedAsync(now));
        }
        _recipients.Clear();
        return backpressure is null ? Task.CompletedTask : Task.WhenAll(backpressure);
    }

    /// <summary>Checks that another message can be queued for a peer.</summary>
    /// <exception cref="IOException">The node is responsive and has a full backlog.</exception>
    public void ThrowIfBacklogFull(Peer peer, TimeSpan now)
    {
        if (!IsFull(peer) || !peer.Link.IsResponsive(now))
            return;
        throw new IOException(
            "The message was not sent to any client: "
                + $"more than {node.Options.MaxNodeBacklogBytes} bytes are already queued for node {peer.Name}. "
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

    /// <summary>
    /// Sends the frames that are due. Only the <see cref="Flusher"/> may call this, so that the frames stay in order.
    /// </summary>
    public void Flush()
    {
        lock (node.Gate)
        {
            _isFlushDue = false;
            var now = node.Now;
            foreach (var peer in Peers)
            {
                peer.Link.TakeFrames(now, _frames);
                while (_frameRecipients.Count < _frames.Count)
                    _frameRecipients.Add(peer);
            }
        }
        for (var i = 0; i < _frames.Count; i++)
            _frameRecipients[i].Send(_frames[i]);
        _frames.Clear();
        _frameRecipients.Clear();
    }

    /// <summary>
    /// Returns whether the peer's backlog exceeds the limit, not counting the snapshot that begins the stream.
    /// </summary>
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
