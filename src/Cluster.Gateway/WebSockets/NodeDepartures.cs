using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>
/// Notices that a node has left the cluster. It may have committed changes of room lists without announcing them, so
/// all clients reload their lists, once that node's own clients have had time to return. Thread-safe.
/// </summary>
internal sealed class NodeDepartures
{
    public static readonly TimeSpan FirstReloadAfter = TimeSpan.FromSeconds(15);
    public static readonly TimeSpan ReloadSpacing = TimeSpan.FromMilliseconds(20);

    private IReadOnlyList<ChatNode> _known = [];

    /// <summary>Returns whether a node of the previous call is missing.</summary>
    public bool Observe(IReadOnlyList<ChatNode> nodes) =>
        Interlocked.Exchange(ref _known, nodes).Any(known => nodes.All(node => node.Name != known.Name));
}
