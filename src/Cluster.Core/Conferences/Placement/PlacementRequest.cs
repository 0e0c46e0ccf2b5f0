namespace ActorCluster.Placement;

/// <summary>Asks for a node for a conference's media room.</summary>
/// <param name="Conference">
/// The conference's name. Names that differ only in a trailing number or date form a <see cref="ConferenceSeries"/>.
/// </param>
/// <param name="ExpectedParticipants">
/// The announced number of participants; null to estimate it from the conference's series.
/// </param>
internal sealed record PlacementRequest(string Conference, int? ExpectedParticipants = null)
{
    /// <summary>
    /// The address of the node through which the first participant came; null if unknown. To estimate link traffic, all
    /// participants are assumed to be in that node's zone.
    /// </summary>
    public string? OriginAddress { get; init; }

    /// <summary>Whether participants may send camera video.</summary>
    public bool HasCameras { get; init; } = true;

    /// <summary>Whether the conference is a webinar, in which only a few participants send.</summary>
    public bool IsWebinar { get; init; }
}
