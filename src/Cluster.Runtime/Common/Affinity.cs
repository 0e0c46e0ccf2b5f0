namespace ActorCluster.Hosting;

/// <summary>How the host list that a client receives is ordered.</summary>
public enum Affinity
{
    /// <summary>For all as in <c>Cluster:Hosts</c>, then by age: the clients of a failed node all go to the next.</summary>
    List,

    /// <summary>An order for each user: the clients of a failed node spread over the others.</summary>
    User,

    /// <summary>An order for each address that clients come from.</summary>
    Ip,

    /// <summary>An order for each client.</summary>
    None,
}
