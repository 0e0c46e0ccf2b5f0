namespace ActorCluster.Sessions;

/// <summary>Closes client connections on all nodes, for example after a sign-out or when an account is locked. Thread-safe.</summary>
/// <remarks>
/// Clients connect again by themselves, so revoke the credentials first. Your authentication then decides whether they get in.
/// </remarks>
public interface IClientSessions
{
    /// <summary>
    /// Closes all connections of a user. Returns when every member has confirmed it, or after <c>Cluster:Limits:AskTimeout</c>.
    /// </summary>
    /// <param name="user">The name of the connections' principal.</param>
    /// <param name="cancel">Stops the wait; connections may still be closed.</param>
    Task<DisconnectResult> DisconnectUserAsync(string user, CancellationToken cancel = default);

    /// <summary>Closes the connections of one sign-in, and leaves the user's others open.</summary>
    /// <param name="user">The name of the connections' principal.</param>
    /// <param name="session">The value of the principal's claim <c>sid</c>, or <see cref="System.Security.Claims.ClaimTypes.Sid"/>.</param>
    /// <param name="cancel">Stops the wait; connections may still be closed.</param>
    Task<DisconnectResult> DisconnectSessionAsync(string user, string session, CancellationToken cancel = default);

    /// <summary>
    /// Asks the application's policy again, on all nodes, whether a user may read each room and entity that they follow. Call it after
    /// you have taken a permission away. Returns when every member has confirmed it, or after <c>Cluster:Limits:AskTimeout</c>.
    /// </summary>
    /// <remarks>
    /// A subscription that is rejected, or for which the policy fails, ends with <c>left</c>. The user stays a member of a chat room,
    /// but leaves a conference. The result counts the subscriptions that ended. A member that runs 0.2.1 never confirms it.
    /// </remarks>
    /// <param name="user">The user's id.</param>
    /// <param name="cancel">Stops the wait; subscriptions may still end.</param>
    Task<DisconnectResult> RecheckUserAsync(string user, CancellationToken cancel = default) =>
        throw new NotSupportedException($"{GetType().Name} does not implement {nameof(RecheckUserAsync)}.");

    /// <summary>
    /// Tells the WebSocket clients of all nodes that have asked for a user's profile to ask again. Call it after your directory has
    /// changed. It returns at once, and an unreachable member or one that runs 0.2.1 misses it. By default it does nothing.
    /// </summary>
    /// <param name="user">The user's id.</param>
    void NotifyProfileChanged(string user) { }
}

/// <summary>The result of a disconnect or a recheck.</summary>
/// <param name="Connections">How many were closed; for a recheck, how many subscriptions were ended.</param>
/// <param name="Unreached">Members that did not confirm it, and may still have such connections. Calling again is harmless.</param>
public sealed record DisconnectResult(int Connections, IReadOnlyList<string> Unreached);
