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
}

/// <summary>The result of a disconnect.</summary>
/// <param name="Connections">How many were closed.</param>
/// <param name="Unreached">Members that did not confirm it, and may still have such connections. Calling again is harmless.</param>
public sealed record DisconnectResult(int Connections, IReadOnlyList<string> Unreached);
