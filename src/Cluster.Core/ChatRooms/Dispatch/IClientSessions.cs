namespace ActorCluster.Sessions;

/// <summary>
/// Closes client connections on all nodes, for example after a sign-out or when an account is locked. Thread-safe.
/// </summary>
/// <remarks>
/// Clients reconnect automatically, so revoke the credentials first. Your authentication then decides whether to accept
/// the new connections.
/// </remarks>
public interface IClientSessions
{
    /// <summary>
    /// Closes all connections of a user. Returns when every node has confirmed it, or after
    /// <c>Cluster:Limits:AskTimeout</c> (5 seconds by default). The result names the nodes that did not confirm.
    /// </summary>
    /// <remarks>The user also leaves the conferences that they had joined on those connections.</remarks>
    /// <param name="user">The name of the connections' principal.</param>
    /// <param name="cancel">Stops the wait; connections may still be closed.</param>
    Task<DisconnectResult> DisconnectUserAsync(string user, CancellationToken cancel = default);

    /// <summary>
    /// Closes the connections of one sign-in, and leaves the user's other connections open. It waits as
    /// <see cref="DisconnectUserAsync"/> does.
    /// </summary>
    /// <param name="user">The name of the connections' principal.</param>
    /// <param name="session">
    /// The value of the principal's claim <c>sid</c>, or <see cref="System.Security.Claims.ClaimTypes.Sid"/>.
    /// </param>
    /// <param name="cancel">Stops the wait; connections may still be closed.</param>
    Task<DisconnectResult> DisconnectSessionAsync(string user, string session, CancellationToken cancel = default);

    /// <summary>
    /// Checks on all nodes whether the application's policy still lets a user read each room and entity that they
    /// subscribe to. Call it after you have revoked a permission. Returns when every node has confirmed it, or after
    /// <c>Cluster:Limits:AskTimeout</c> (5 seconds by default).
    /// </summary>
    /// <remarks>
    /// If the policy rejects a subscription or fails, the client receives a <c>left</c> frame and the subscription
    /// ends. The user stays a member of a chat room, but leaves a conference. The result counts the subscriptions that
    /// ended.
    /// <para>
    /// The code is <c>NotAllowed</c>, or <c>Unavailable</c> if the policy has failed. A subscription that is opening
    /// at that moment is checked again before it delivers anything. The renewal of a token checks a connection's
    /// subscriptions too, with the new claims; if the policy fails then, they continue, and the client retries the
    /// renewal.
    /// </para>
    /// </remarks>
    /// <param name="user">The user's id.</param>
    /// <param name="cancel">Stops the wait; subscriptions may still end.</param>
    Task<DisconnectResult> RecheckUserAsync(string user, CancellationToken cancel = default);

    /// <summary>
    /// Tells the WebSocket clients on all nodes that have requested a user's profile to reload it. Call it after the
    /// profile has changed in your user directory. It returns at once. A node that is unreachable misses the
    /// notification.
    /// </summary>
    /// <param name="user">The user's id.</param>
    void NotifyProfileChanged(string user);
}

/// <summary>The result of a disconnect or a recheck.</summary>
/// <param name="Connections">
/// The number of connections that were closed; for a recheck, of subscriptions that were ended.
/// </param>
/// <param name="Unreached">
/// The names of the nodes that did not confirm, and may still have such connections. Calling again is safe.
/// </param>
public sealed record DisconnectResult(int Connections, IReadOnlyList<string> Unreached);
