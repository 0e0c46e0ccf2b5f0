using ActorCluster.Entities;

namespace ActorCluster.Presence;

/// <summary>This node's access to the presence of all users in the cluster. Thread-safe; no call blocks.</summary>
internal interface IPresenceHost
{
    /// <summary>Records that a connection of the user has opened on this node.</summary>
    void Connected(string user);

    /// <summary>Records that a connection of the user has closed on this node.</summary>
    void Disconnected(string user);

    /// <summary>Returns the presence of users as others may see it, each user once and in ordinal order.</summary>
    /// <exception cref="CallFailedException">No reply arrived in time.</exception>
    Task<IReadOnlyList<PersonPresence>> PresenceOfAsync(IReadOnlyCollection<string> users);

    /// <summary>Sets a user's status, which is durable when the task completes.</summary>
    /// <returns>Always true.</returns>
    /// <exception cref="CallFailedException">No reply arrived in time. The status may have been set.</exception>
    Task<bool> SetPresenceAsync(string user, Availability show, string text, CommandId id, StatusParts keeps);

    /// <summary>Replaces the users whom a listener watches. An empty list unsubscribes the listener.</summary>
    void Watch(IPresenceListener listener, IReadOnlyList<string> users);
}
