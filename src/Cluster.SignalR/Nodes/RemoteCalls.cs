namespace ActorCluster.SignalR;

/// <summary>
/// Tracks this node's calls that are waiting for another node's reply. Callers must hold
/// <see cref="NodeContext.Gate"/>.
/// </summary>
internal sealed class RemoteCalls(NodeContext node, Mesh mesh)
{
    private readonly Dictionary<string, (Peer Peer, TaskCompletionSource<Notice.Reply?> Reply)> _pending = [];

    /// <summary>
    /// Returns a call id that is unique across nodes. It also serves as a SignalR invocation id, so it must not collide
    /// with the numeric ids that clients give their own streams.
    /// </summary>
    public static string NewId() => Guid.NewGuid().ToString("N");

    /// <summary>Sends a call to a peer and waits for its reply.</summary>
    /// <returns>
    /// The reply, or null if the node was removed. The task fails with <see cref="IOException"/> if the node does not
    /// respond; the call may still take effect.
    /// </returns>
    public Task<Notice.Reply?> CallAsync(Peer peer, string id, Notice call)
    {
        var reply = new TaskCompletionSource<Notice.Reply?>(TaskCreationOptions.RunContinuationsAsynchronously);
        _pending.Add(id, (peer, reply));
        mesh.Post(peer, call);
        return reply.Task;
    }

    /// <summary>
    /// Calls the nodes that are known to have a connection of the target, and waits for their replies. A peer that is
    /// not known to have such a connection also gets the notice if this node's copy of its connections may be outdated,
    /// but that peer's reply is not awaited.
    /// </summary>
    public Task CallOwnersAsync(Target target, Func<string, Notice> createCall)
    {
        var now = node.Now;
        List<Task> replies = [];
        foreach (var peer in mesh.Peers.Where(peer => peer.MayHave(target, now)))
        {
            var id = NewId();
            if (peer.Table[target.Hub].Select(target, found: null))
                replies.Add(CallAsync(peer, id, createCall(id)));
            else
                mesh.Post(peer, createCall(id));
        }
        return Task.WhenAll(replies);
    }

    public void Complete(Notice.Reply reply)
    {
        if (_pending.Remove(reply.Call, out var call))
            call.Reply.SetResult(reply);
    }

    public void Cancel(string id)
    {
        if (_pending.Remove(id, out var call))
            mesh.Post(call.Peer, new Notice.Cancel(id));
    }

    public void OnPeerRemoved(Peer peer)
    {
        foreach (var (_, reply) in Take(peer))
            reply.SetResult(null);
    }

    /// <summary>Fails the calls to a node whose replies may never come.</summary>
    public void Fail(Peer peer)
    {
        foreach (var (id, reply) in Take(peer))
        {
            mesh.Post(peer, new Notice.Cancel(id));
            reply.SetException(UnreachableError(peer));
        }
    }

    /// <summary>
    /// Returns whether the calls to a peer must fail, because its link is suspended or has been silent for longer than
    /// the timeout.
    /// </summary>
    public bool IsUnreachable(Peer peer, TimeSpan now) =>
        peer.Link.IsSuspended || (!peer.Link.IsResponsive(now) && peer.Link.SilentFor(now) > node.Options.Timeout);

    private static IOException UnreachableError(Peer peer) =>
        new($"The connection is on node {peer.Name}, which does not answer. The call may still take effect.");

    private List<(string Id, TaskCompletionSource<Notice.Reply?> Reply)> Take(Peer peer)
    {
        var taken = _pending
            .Where(call => call.Value.Peer.Uid == peer.Uid)
            .Select(call => (call.Key, call.Value.Reply))
            .ToList();
        foreach (var (id, _) in taken)
            _pending.Remove(id);
        return taken;
    }
}
