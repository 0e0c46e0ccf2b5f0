using ActorCluster.ChatRooms;

namespace ActorCluster.Presence;

/// <summary>Tracks which users are connected to any node of the cluster, and their status. Thread-safe.</summary>
public interface IPresence
{
    /// <summary>Returns those of the given users who are connected, once each and in ordinal order.</summary>
    /// <param name="users">Names of 1 to 64 characters, none of them a control character.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <exception cref="ChatRoomException">No reply arrived.</exception>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task<IReadOnlyList<string>> OnlineAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default);

    /// <summary>Whether a user is connected.</summary>
    /// <inheritdoc cref="OnlineAsync" path="/exception" />
    Task<bool> IsOnlineAsync(string user, CancellationToken cancel = default);

    /// <summary>Returns the presence that others may see of the given users, once each and in ordinal order.</summary>
    /// <inheritdoc cref="OnlineAsync" path="/param" />
    /// <inheritdoc cref="OnlineAsync" path="/exception" />
    Task<IReadOnlyList<PersonPresence>> OfAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default);

    /// <summary>Sets a user's status on all their devices, until it is set again.</summary>
    /// <param name="user">The user's name.</param>
    /// <param name="show">The user's availability.</param>
    /// <param name="text">A status text of at most 100 characters.</param>
    /// <param name="cancel">Stops only the wait.</param>
    /// <inheritdoc cref="OnlineAsync" path="/exception" />
    Task SetAsync(string user, Availability show, string text = "", CancellationToken cancel = default);

    /// <summary>
    /// Counts a user as connected to this node until the result is disposed. Use it for connections that your application
    /// manages; the gateway tracks its own.
    /// </summary>
    /// <param name="user">The user's name. Call this method once for each of their connections.</param>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    IDisposable Hold(string user);
}
