using ActorCluster.ChatRooms;

namespace ActorCluster.Presence;

/// <summary>Tracks which users are connected to any node of the cluster, and their status. Thread-safe.</summary>
public interface IPresence
{
    /// <summary>
    /// Returns the given users who are online, each once and in ordinal order. An invisible user counts as offline.
    /// </summary>
    /// <param name="users">
    /// User names, each of 1 to 64 user-perceived characters, at most 256 bytes in UTF-8, and without control
    /// characters.
    /// </param>
    /// <param name="cancel">Stops the wait.</param>
    /// <exception cref="ChatRoomException">
    /// No reply arrived within <c>Cluster:Limits:AskTimeout</c> (5 seconds by default).
    /// </exception>
    /// <exception cref="ArgumentException">A name is invalid.</exception>
    Task<IReadOnlyList<string>> OnlineAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default);

    /// <summary>
    /// Returns whether a user is online. A user stays online for 3 seconds after their last connection closes.
    /// </summary>
    /// <inheritdoc cref="OnlineAsync" path="/exception" />
    Task<bool> IsOnlineAsync(string user, CancellationToken cancel = default);

    /// <summary>
    /// Returns the presence of the given users as others may see it, each user once and in ordinal order.
    /// </summary>
    /// <inheritdoc cref="OnlineAsync" path="/param" />
    /// <inheritdoc cref="OnlineAsync" path="/exception" />
    Task<IReadOnlyList<PersonPresence>> OfAsync(IReadOnlyCollection<string> users, CancellationToken cancel = default);

    /// <summary>Sets a user's status on all their devices, until it is set again.</summary>
    /// <param name="user">The user's id, not the display name.</param>
    /// <param name="show">The user's availability.</param>
    /// <param name="text">
    /// A status text of at most 100 UTF-16 code units, without control characters; empty by default.
    /// </param>
    /// <param name="cancel">
    /// Stops the wait. After a cancellation or a timeout the status may still be set, and a retry is safe.
    /// </param>
    /// <inheritdoc cref="OnlineAsync" path="/exception" />
    Task SetAsync(string user, Availability show, string text = "", CancellationToken cancel = default);

    /// <summary>
    /// Counts a user as connected to this node until the result is disposed. Use it for connections that your
    /// application manages; the gateway tracks its own.
    /// </summary>
    /// <param name="user">The user's id. Call this method once for each of their connections.</param>
    /// <exception cref="ArgumentException">The name is invalid.</exception>
    IDisposable Hold(string user);
}
