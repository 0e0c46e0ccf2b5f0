namespace ActorCluster.Placement;

/// <summary>A node and its media server, as an input to placement.</summary>
/// <param name="IncarnationId">The id of the node's incarnation.</param>
/// <param name="Name">The node's name.</param>
/// <param name="Zone">The node's zone; empty for none.</param>
/// <param name="Capacity">The node's relative capacity, where 1 is a machine with two cores.</param>
/// <param name="IsUp">Whether the node is a cluster member.</param>
/// <param name="Server">The media server's state in the node's last report.</param>
/// <param name="ReportedAt">The time of that report.</param>
internal sealed record MediaNode(
    long IncarnationId,
    string Name,
    string Zone,
    double Capacity,
    bool IsUp,
    MediaServerState Server,
    DateTimeOffset ReportedAt
)
{
    /// <summary>The address at which other nodes reach this one.</summary>
    public string Address { get; init; } = "";

    /// <summary>Whether the media server exchanges streams with other servers.</summary>
    public bool HasRelays { get; init; }

    /// <summary>The media server's capacity, in the units of <see cref="MediaUse"/>.</summary>
    public double Units => Capacity * MediaUse.UnitsPerCapacity;

    /// <summary>Whether the node is up and has a media server, so that any rooms placed on it still exist.</summary>
    public bool HasMediaServer => IsUp && Server != MediaServerState.None;

    /// <summary>
    /// The reason why the node is excluded from the current decision, such as a move away from it; otherwise null.
    /// </summary>
    public string? ExclusionReason { get; init; }

    /// <summary>
    /// The reason why the node can take no conference, however small; null if it can. It is a phrase that follows the
    /// node's name in a message.
    /// </summary>
    public string? Obstacle =>
        this switch
        {
            { ExclusionReason: not null } => ExclusionReason,
            { IsUp: false } => "is not up",
            { Server: MediaServerState.None } => "has no media server",
            { Server: MediaServerState.Drains } => "is draining",
            _ => null,
        };
}
