namespace ActorCluster.Placement;

/// <summary>
/// Asks which media server each participant of a conference with media relays should use. Servers are identified by
/// their node incarnations.
/// </summary>
/// <param name="Conference">The conference's name.</param>
/// <param name="Home">The conference's home server: the one on which the conference as a whole is placed.</param>
/// <param name="Attendees">All participants who use audio or video, the earliest first.</param>
internal sealed record AssignmentRequest(string Conference, long Home, IReadOnlyList<Attendee> Attendees)
{
    /// <summary>
    /// The servers whose media room is lost, or whose relays have failed. No participant stays on them.
    /// </summary>
    public IReadOnlyCollection<long> Unusable { get; init; } = [];

    /// <summary>
    /// The servers that the conference was asked to leave, for example because they are draining. Participants leave
    /// them if they fit elsewhere.
    /// </summary>
    public IReadOnlyCollection<long> Leaving { get; init; } = [];

    /// <summary>
    /// Whether the conference is pinned, so that no participant moves only to save link traffic or to lower a load.
    /// </summary>
    public bool IsPinned { get; init; }
}

/// <summary>A participant, as an input to placement.</summary>
/// <param name="Name">The user's id.</param>
/// <param name="Zone">The participant's zone; empty if unknown.</param>
/// <param name="Use">The participant's demand on a media server.</param>
/// <param name="Server">The node incarnation whose server the participant uses; 0 for none.</param>
internal sealed record Attendee(string Name, string Zone, MediaUse Use, long Server = 0);
