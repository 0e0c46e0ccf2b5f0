namespace ActorCluster.Commands;

/// <summary>
/// The interface through which the node controls a transport that has client connections, such as the gateway.
/// </summary>
internal interface IClientTransport
{
    /// <summary>
    /// Sends every client to another node, and stops accepting new ones. A stopping node awaits this before its shards
    /// move, so that every client is told where to go.
    /// </summary>
    Task StopAsync(string reason);

    /// <summary>Closes a user's connections, or those of one session, and returns how many there were.</summary>
    int Disconnect(string user, string? session);

    /// <summary>Checks a user's subscriptions against the policy again, and returns how many it has ended.</summary>
    Task<int> RecheckAsync(string user);

    /// <summary>
    /// Notifies the clients that have requested any of these users' profiles, so that they reload them.
    /// </summary>
    void ProfilesChanged(IReadOnlySet<string> users);
}
