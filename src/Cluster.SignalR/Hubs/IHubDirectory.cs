using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.SignalR;

/// <summary>
/// Lists, watches and closes the connections of a hub on all nodes. Ids and group names are case-sensitive.
/// </summary>
/// <remarks>
/// Queries are answered from this node's memory. The connections of a node that has crashed are listed until the
/// cluster removes it. Every call throws <see cref="InvalidOperationException"/> if this node does not join the cluster
/// in time, or has left it. A user's id is <c>Context.UserIdentifier</c>, which SignalR takes from the claim
/// <c>NameIdentifier</c>; a connection without it is listed, but has no user. When a node is back after another has
/// dropped its backlog, its watchers see that other node's connections leave and join again.
/// </remarks>
/// <typeparam name="THub">The hub.</typeparam>
public interface IHubDirectory<THub>
    where THub : Hub
{
    /// <summary>
    /// Returns the connections in a group, or in the whole hub if the group is null, in no particular order.
    /// </summary>
    Task<IReadOnlyList<HubClient>> ConnectionsAsync(string? group = null, CancellationToken cancel = default);

    /// <summary>Returns the number of connections in a group, or in the whole hub if the group is null.</summary>
    Task<int> CountConnectionsAsync(string? group = null, CancellationToken cancel = default);

    /// <summary>
    /// Returns the distinct ids of the users with a connection in a group, or in the whole hub if the group is null, in
    /// ordinal order.
    /// </summary>
    Task<IReadOnlyList<string>> UsersAsync(string? group = null, CancellationToken cancel = default);

    /// <summary>
    /// Returns the number of users with a connection in a group, or in the whole hub if the group is null.
    /// </summary>
    Task<int> CountUsersAsync(string? group = null, CancellationToken cancel = default);

    /// <summary>Returns whether the user has a connection to the hub.</summary>
    Task<bool> IsOnlineAsync(string userId, CancellationToken cancel = default);

    /// <summary>
    /// Reports each current connection as joined, and then every join and leave. It watches a group, or the whole hub
    /// if the group is null.
    /// </summary>
    /// <exception cref="IOException">
    /// The reader is 100,000 changes behind, or this node has left the cluster.
    /// </exception>
    IAsyncEnumerable<HubChange> WatchAsync(string? group = null, CancellationToken cancel = default);

    /// <summary>
    /// Closes a connection after the messages that were sent to it, and completes when no node lists it. The client
    /// does not reconnect automatically. An unknown id is ignored.
    /// </summary>
    /// <param name="connectionId">The connection.</param>
    /// <param name="reason">The text that the client receives as the error of its close event.</param>
    /// <param name="cancel">Cancelling stops the wait; the connection may still be closed.</param>
    /// <exception cref="IOException">
    /// The connection's node does not answer. The connection may still be closed.
    /// </exception>
    Task CloseConnectionAsync(string connectionId, string? reason = null, CancellationToken cancel = default);

    /// <summary>
    /// Closes all of a user's connections, as <see cref="CloseConnectionAsync"/> does. The user may connect again.
    /// </summary>
    /// <exception cref="IOException">
    /// The node of a connection does not answer. That connection may still be closed.
    /// </exception>
    Task CloseUserAsync(string userId, string? reason = null, CancellationToken cancel = default);
}
