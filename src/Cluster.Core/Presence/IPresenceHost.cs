using ActorCluster.Entities;

namespace ActorCluster.Presence;

/// <summary>Presence in the cluster, as this node reaches it. Thread-safe; no call blocks.</summary>
internal interface IPresenceHost
{
    /// <summary>A connection of the user began on this node.</summary>
    void Connected(string user);

    /// <summary>One ended.</summary>
    void Disconnected(string user);

    /// <summary>What others may know of these people, each once, in ordinal order.</summary>
    /// <exception cref="HostException">As above; nothing takes effect.</exception>
    Task<IReadOnlyList<PersonPresence>> PresenceOfAsync(IReadOnlyCollection<string> users);

    /// <summary>Sets the status of a user; durable when the task completes.</summary>
    /// <returns>True.</returns>
    /// <exception cref="HostException">As above.</exception>
    Task<bool> SetPresenceAsync(string user, Availability show, string text);

    /// <summary>Sets whom a listener watches, in place of those before; nobody ends it.</summary>
    void Watch(IPresenceListener listener, IReadOnlyList<string> users);
}
