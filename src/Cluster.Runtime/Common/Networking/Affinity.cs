namespace ActorCluster.Hosting;

/// <summary>How the host list that a client receives is ordered.</summary>
public enum Affinity
{
    /// <summary>
    /// All clients get the order of <c>Cluster:Hosts</c>, followed by the other nodes by age. The clients of a failed
    /// node all move to the next one.
    /// </summary>
    List,

    /// <summary>Each user gets their own order, so the clients of a failed node spread over the other nodes.</summary>
    User,

    /// <summary>Each client IP address gets its own order.</summary>
    Ip,

    /// <summary>Each client gets its own order.</summary>
    None,
}
