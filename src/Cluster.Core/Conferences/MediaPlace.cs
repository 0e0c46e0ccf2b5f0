namespace ActorCluster.Conferences;

/// <summary>The node whose media server a conference or a participant uses, or the reason why there is none.</summary>
/// <param name="Node">The node's name; empty for none.</param>
/// <param name="IncarnationId">The id of the node's incarnation; 0 for none.</param>
/// <param name="Reason">Why this node was chosen, or why no node was.</param>
internal sealed record MediaPlace(string Node, long IncarnationId, string Reason)
{
    public static readonly MediaPlace None = new("", 0, "");

    /// <summary>
    /// Whether the conference uses media relays, so that each participant is assigned to a server individually.
    /// </summary>
    public bool HasRelays { get; init; }

    /// <summary>
    /// Returns the server that a participant uses; null while that is not decided. Call it on the conference's own
    /// place, which all participants use unless the conference has media relays.
    /// </summary>
    public MediaPlace? For(Participant? participant) => HasRelays ? participant?.Server : this;
}
