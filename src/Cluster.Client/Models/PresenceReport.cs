namespace ActorCluster.Client;

/// <summary>The result of <see cref="ClusterClient.PresenceAsync"/>.</summary>
public sealed class PresenceReport
{
    internal PresenceReport(IReadOnlySet<string> online, IReadOnlyList<string> unknown)
    {
        Online = online;
        Unknown = unknown;
    }

    /// <summary>Those of the requested users who are online and not invisible.</summary>
    public IReadOnlySet<string> Online { get; }

    /// <summary>
    /// The requested user ids that the application's user directory does not know; empty if the server has no
    /// directory.
    /// </summary>
    public IReadOnlyList<string> Unknown { get; }
}
