namespace ActorCluster.Placement;

/// <summary>
/// The state that a node reports for its media server. The members' names are stored in the database.
/// </summary>
internal enum MediaServerState
{
    /// <summary>The node has no media server, or the server is not responding.</summary>
    None,

    /// <summary>The server accepts conferences.</summary>
    Serves,

    /// <summary>The server keeps its conferences until they have moved, and accepts no new ones.</summary>
    Drains,
}
