namespace ActorCluster.Commands;

/// <summary>The gateway, as the node sees it. Awaited before shards move, so that every client is told where to go.</summary>
internal interface IChatFront
{
    /// <summary>Sends every client elsewhere; takes no new ones.</summary>
    Task StopAsync(string reason);

    /// <summary>Closes a user's connections, or those of one session, and returns how many there were.</summary>
    int Disconnect(string user, string? session);

    /// <summary>Asks the policy again about a user's subscriptions, and returns how many have ended.</summary>
    Task<int> RecheckAsync(string user);

    /// <summary>Tells the clients that have asked about some of these users to ask again.</summary>
    void ProfilesChanged(IReadOnlySet<string> users);
}
