namespace ActorCluster.Hosting;

/// <summary>
/// The order of the list of nodes that a client receives, and that it uses to reconnect when its node fails.
/// </summary>
public enum Affinity
{
    /// <summary>
    /// All clients get the same order: the nodes of <c>Cluster:Hosts</c> as listed, and then any other nodes by age. So
    /// all clients of a failed node move to the same other node.
    /// </summary>
    List,

    /// <summary>Each user gets their own order, so the clients of a failed node spread over the other nodes.</summary>
    User,

    /// <summary>Each client IP address gets its own order.</summary>
    Ip,

    /// <summary>Each client gets its own order.</summary>
    None,
}
