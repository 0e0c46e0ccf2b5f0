namespace ActorCluster.Membership;

/// <summary>Whether a node can serve.</summary>
internal enum HostState
{
    /// <summary>It has not joined yet, or its life has ended.</summary>
    NotServing,

    /// <summary>It can.</summary>
    Serving,

    /// <summary>It can, but its store does not answer: nothing new is taken, pages come from memory, marked as stale.</summary>
    StoreAway,
}

/// <summary>A member as clients are told of it.</summary>
/// <param name="Name">Node name.</param>
/// <param name="Url">Where clients reach it; empty for nowhere.</param>
/// <param name="Description">For people.</param>
internal sealed record ChatNode(string Name, string Url, string Description = "");
