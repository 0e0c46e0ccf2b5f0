namespace ActorCluster.Client;

/// <summary>The result of <see cref="ClusterClient.PresenceReportAsync"/>.</summary>
public sealed class PresenceReport
{
    internal PresenceReport(IReadOnlySet<string> online, IReadOnlyList<string> unknown)
    {
        Online = online;
        Unknown = unknown;
    }

    /// <summary>The users who are connected to any node.</summary>
    public IReadOnlySet<string> Online { get; }

    /// <summary>
    /// The names that the application's user directory does not know; empty if the server has no directory.
    /// </summary>
    public IReadOnlyList<string> Unknown { get; }
}
