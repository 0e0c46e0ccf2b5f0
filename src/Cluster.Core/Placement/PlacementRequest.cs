namespace ActorCluster.Placement;

/// <summary>A conference that needs a media room.</summary>
/// <param name="Conference">Its name. Those that differ in a number or date at the end are taken for a series.</param>
/// <param name="People">How many are expected, by the caller or the schedule; null: nobody says, and what the series was before counts.</param>
internal sealed record PlacementRequest(string Conference, int? People = null)
{
    /// <summary>Address of the node by which the first came; null for unknown. For the links between zones, all are taken to be in its zone.</summary>
    public string? CameBy { get; init; }

    /// <summary>Whether they may send cameras.</summary>
    public bool HasCameras { get; init; } = true;

    /// <summary>Only a few of them send.</summary>
    public bool IsWebinar { get; init; }
}
