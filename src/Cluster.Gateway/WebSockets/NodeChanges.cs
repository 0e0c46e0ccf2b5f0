using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>Notices that nodes have joined or left the cluster. Thread-safe.</summary>
/// <remarks>
/// A node that has left may have committed changes of room lists without announcing them. So all clients reload their
/// lists, once that node's own clients have had time to return.
/// </remarks>
internal sealed class NodeChanges
{
    public static readonly TimeSpan FirstReloadAfter = TimeSpan.FromSeconds(15);
    public static readonly TimeSpan ReloadSpacing = TimeSpan.FromMilliseconds(20);

    private IReadOnlyList<ChatNode> _known = [];
    private int _arrivals;

    /// <summary>A number that grows whenever a node has joined or has changed its address.</summary>
    public int Arrivals => Volatile.Read(ref _arrivals);

    /// <summary>Records the current nodes. Returns whether a node of the previous call is missing.</summary>
    public bool Observe(IReadOnlyList<ChatNode> nodes)
    {
        var before = Interlocked.Exchange(ref _known, nodes);
        if (!nodes.All(before.Contains))
            Interlocked.Increment(ref _arrivals);
        return before.Any(known => nodes.All(node => node.Name != known.Name));
    }
}
