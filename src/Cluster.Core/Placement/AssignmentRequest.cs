namespace ActorCluster.Placement;

/// <summary>A conference with relays asks which media server each of its participants is to use.</summary>
/// <param name="Conference">Its name.</param>
/// <param name="Home">The node incarnation of its home server.</param>
/// <param name="People">All who use audio and video, the earliest first.</param>
internal sealed record AssignmentRequest(string Conference, long Home, IReadOnlyList<Attendee> People)
{
    /// <summary>Servers whose media room is lost, or whose relays have failed. Nobody stays there.</summary>
    public IReadOnlyCollection<long> Unusable { get; init; } = [];

    /// <summary>Servers that drain. Participants leave them if they fit elsewhere.</summary>
    public IReadOnlyCollection<long> Leaving { get; init; } = [];

    /// <summary>Nobody moves only to save a link or to lower a load.</summary>
    public bool IsPinned { get; init; }
}

/// <summary>A participant as placement sees them.</summary>
/// <param name="Name">The user's id.</param>
/// <param name="Zone">Where they are; empty for unknown.</param>
/// <param name="Use">One person, and what they send.</param>
/// <param name="Server">The node incarnation that they use; 0 for none.</param>
internal sealed record Attendee(string Name, string Zone, MediaUse Use, long Server = 0);
