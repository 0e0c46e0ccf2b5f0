namespace ActorCluster.Placement;

/// <summary>
/// A node that placement considers, with its load. A load of 1 is the full capacity of its media server
/// (<c>Cluster:Node:Capacity</c>).
/// </summary>
public sealed record PlacementCandidate
{
    /// <summary>The node's name.</summary>
    public required string Node { get; init; }

    /// <summary>The node's zone; empty for none.</summary>
    public string Zone { get; init; } = "";

    /// <summary>The node's relative capacity, where 1 (the default) is a machine with two cores.</summary>
    public double Capacity { get; init; } = 1;

    /// <summary>The load of the node's other conferences, including participants who are still expected.</summary>
    public double Load { get; init; }

    /// <summary>The load that the node would have with the conference that is being placed.</summary>
    public double LoadAfter { get; init; }

    /// <summary>The number of other conferences on the node.</summary>
    public int Conferences { get; init; }

    /// <summary>The reason why the node cannot take the conference; null if it can.</summary>
    public string? Obstacle { get; init; }
}
