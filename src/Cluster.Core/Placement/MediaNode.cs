namespace ActorCluster.Placement;

/// <summary>A node as placement sees it.</summary>
/// <param name="IncarnationId">The id of its incarnation.</param>
/// <param name="Name">Its name.</param>
/// <param name="Zone">Its zone; empty for none.</param>
/// <param name="Capacity">1 is a machine of two cores.</param>
/// <param name="IsUp">It is a member.</param>
/// <param name="Server">What it said last of its media server.</param>
/// <param name="ReportedAt">When it said so.</param>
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
    /// <summary>At which other nodes reach it.</summary>
    public string Address { get; init; } = "";

    /// <summary>Its media server exchanges streams with others.</summary>
    public bool HasRelays { get; init; }

    /// <summary>What its media server is made for, in units of <see cref="MediaUse"/>.</summary>
    public double Units => Capacity * MediaUse.UnitsPerCapacity;

    /// <summary>Whether the rooms that it has are there.</summary>
    public bool HasRooms => IsUp && Server != MediaServerState.None;

    /// <summary>Why it is not wanted, where a conference moves; null otherwise.</summary>
    public string? Barred { get; init; }

    /// <summary>Why it may be given no conference, however small; null where it may.</summary>
    public string? Obstacle =>
        Barred is not null ? Barred
        : !IsUp ? "is not up"
        : Server == MediaServerState.None ? "has no media server"
        : Server == MediaServerState.Drains ? "drains"
        : null;
}
