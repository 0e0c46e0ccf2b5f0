namespace ActorCluster.Hosting;

/// <summary>The search of messages. The same on every node.</summary>
public sealed class SearchOptions
{
    /// <summary>
    /// Whether an index is kept, which is the default. Once all nodes have it off, the index is deleted. In a large database, a search of
    /// all of a user's rooms then covers only their newest messages.
    /// </summary>
    public bool Index { get; set; } = true;
}
