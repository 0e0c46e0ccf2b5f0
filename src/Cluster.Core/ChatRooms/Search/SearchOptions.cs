namespace ActorCluster.Hosting;

/// <summary>Configures the message search. Give every node the same settings.</summary>
public sealed class SearchOptions
{
    /// <summary>
    /// Whether the cluster keeps a search index. Once all nodes have it turned off, the index is deleted. In a large
    /// database, a search of all of a user's rooms then covers only their newest messages.
    /// </summary>
    public bool Index { get; set; } = true;
}
