namespace ActorCluster.Conferences;

/// <summary>The node over which a conference's audio and video go.</summary>
/// <param name="Node">Its name; empty for none.</param>
/// <param name="Life">Of that node; 0 for none.</param>
/// <param name="Reason">Why there, or why nowhere.</param>
internal sealed record MediaPlace(string Node, long Life, string Reason)
{
    public static readonly MediaPlace None = new("", 0, "");

    /// <summary>Each participant is assigned to a media server of their own, which may be another one.</summary>
    public bool HasRelays { get; init; }

    /// <summary>The server of a participant, if this is the conference's; null while that is not decided.</summary>
    public MediaPlace? For(Person? person) => HasRelays ? person?.Server : this;
}
