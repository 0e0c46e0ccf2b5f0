using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR;

/// <summary>
/// One node's SignalR backplane for all hubs. It owns the local clients, the links to the other nodes and the pending
/// calls, and handles frames and membership changes from <see cref="BackplaneActor"/>. It does not depend on Akka.
/// Thread-safe.
/// </summary>
/// <remarks>
/// Every node has a copy of every other node's connections and groups, so it routes messages and answers queries
/// locally.
/// </remarks>
internal sealed class Backplane
{
    public static readonly TimeSpan TickInterval = TimeSpan.FromMilliseconds(500);

    private static readonly TimeSpan s_drainTimeout = TimeSpan.FromSeconds(2);

    private readonly NoticeHandler _handler;
    private volatile bool _isLeaving;

    public Backplane(IOptions<ClusterBackplaneOptions> options, ILoggerFactory logs, TimeProvider time)
    {
        Node = new NodeContext(options.Value, time, logs.CreateLogger("ActorCluster.SignalR"));
        Readiness = new Readiness(Node);
        Mesh = new Mesh(Node);
        Calls = new RemoteCalls(Node, Mesh);
        Local = new LocalClients(Node, Mesh, Watchers);
        _handler = new NoticeHandler(Node, Mesh, Local, Calls);
    }

    public NodeContext Node { get; }

    public Readiness Readiness { get; }

    public Watchers Watchers { get; } = new();

    public Mesh Mesh { get; }

    public RemoteCalls Calls { get; }

    public LocalClients Local { get; }

    /// <summary>Whether the node is leaving the cluster, and accepts no new connections.</summary>
    public bool IsLeaving => _isLeaving;

    /// <summary>Whether an actor system has started to run this backplane.</summary>
    public bool IsAttached { get; set; }

    /// <summary>Adds another node, and sends it a snapshot of this node's connections.</summary>
    /// <param name="self">This node's Akka.Cluster uid.</param>
    /// <param name="uid">The other node's Akka.Cluster uid.</param>
    /// <param name="name">The other node's address, for log and error messages.</param>
    /// <param name="send">Sends a frame to the other node.</param>
    public void AddPeer(long self, long uid, string name, Action<Frame> send)
    {
        lock (Node.Gate)
        {
            var peer = new Peer(uid, name, new Link(self, uid), new NodeTable(Watchers), send)
            {
                IsLatecomer = Readiness.IsReady,
            };
            Mesh.Peers.Add(peer);
            if (peer.IsLatecomer)
                Mesh.Post(peer, new Notice.Serving());
            Mesh.SendSnapshot(peer, Local.Table);
        }
    }

    public bool IsEstablished(long uid)
    {
        lock (Node.Gate)
            return Mesh.Find(uid) is { Link.IsEstablished: true };
    }

    public void RemovePeer(long uid)
    {
        Peer? peer;
        int connections;
        lock (Node.Gate)
        {
            if ((peer = Mesh.Find(uid)) is null)
                return;
            connections = peer.Table.Count;
            Mesh.Peers.Remove(peer);
            peer.Link.Close();
            peer.Table.Clear();
            Calls.OnPeerRemoved(peer);
            Local.Results.Abandon(peer);
        }
        Node.Log.NodeRemoved(peer.Name, connections);
    }

    public void Receive(Frame frame)
    {
        lock (Node.Gate)
        {
            if (Mesh.Find(frame.From) is not { } peer)
                return;
            var now = Node.Now;
            if (peer.Link.Receive(frame, now))
            {
                // The peer has dropped entries and restarted its stream, which begins with a new snapshot.
                peer.Table.Clear();
                OnMessagesLost(peer, cause: null);
            }
            if (peer.Link.IsSuspended && peer.Link.IsResponsive(now))
            {
                // The peer responds again after this node has dropped its backlog, so restart the stream to it.
                Calls.Fail(peer);
                peer.Link.Resume();
                Mesh.SendSnapshot(peer, Local.Table);
            }
            while (peer.Link.TryRead(out var entry))
                Apply(peer, entry);
            if (peer.Link.HasFrames)
                Mesh.FlushSoon();
        }
    }

    public void Tick()
    {
        lock (Node.Gate)
        {
            var now = Node.Now;
            foreach (var peer in Mesh.Peers)
            {
                peer.Link.Tick(now);
                if (Calls.IsUnreachable(peer, now))
                    Calls.Fail(peer);
            }
            if (Mesh.Peers.Count > 0)
                Mesh.FlushSoon();
        }
    }

    /// <summary>
    /// Makes the clients reconnect to other nodes, and waits briefly until the other nodes have received the hubs' last
    /// messages.
    /// </summary>
    public async Task LeaveAsync()
    {
        await CloseClientsAsync().ConfigureAwait(false);
        Task acknowledged;
        // Publishing any notice makes the peers acknowledge immediately, and their acknowledgements cover all earlier
        // messages. The notice used here cancels a call that does not exist, so it has no other effect.
        lock (Node.Gate)
            acknowledged = Mesh.PublishAsync(new Notice.Cancel(""));
        await acknowledged.WaitAsync(s_drainTimeout).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    /// <summary>
    /// Closes all clients and fails all calls. A node outside the cluster would lose messages silently, so it must not
    /// serve clients.
    /// </summary>
    public void Stop()
    {
        Readiness.Stop();
        _ = CloseClientsAsync();
        lock (Node.Gate)
        {
            Watchers.EndAll(Readiness.Stopped);
            foreach (var peer in Mesh.Peers)
            {
                Calls.Fail(peer);
                peer.Link.Close();
            }
            Mesh.Peers.Clear();
        }
    }

    private Task CloseClientsAsync()
    {
        lock (Node.Gate)
        {
            _isLeaving = true;
            return Local.ResetAllAsync("The server is leaving its cluster.");
        }
    }

    private void Apply(Peer peer, ReadOnlySpan<byte> entry)
    {
        try
        {
            var notice = NoticeReader.Decode(entry);
            // If both nodes served clients before they discovered each other, neither sent its messages to the other.
            if (notice is Notice.Serving && peer.IsLatecomer)
                OnMessagesLost(peer, cause: null);
            else if (notice is not null)
                _handler.Apply(peer, notice);
        }
        catch (InvalidDataException cause)
        {
            OnMessagesLost(peer, cause);
        }
    }

    /// <summary>
    /// Handles lost messages from a peer. Their recipients are unknown, so all local clients are closed and have to
    /// reconnect.
    /// </summary>
    private void OnMessagesLost(Peer peer, Exception? cause)
    {
        var count = Local.Table.Count;
        Node.LogLater(log => log.MessagesMissed(cause, peer.Name, count));
        Calls.Fail(peer);
        _ = Local.ResetAllAsync("Messages from another server were lost.");
    }
}
