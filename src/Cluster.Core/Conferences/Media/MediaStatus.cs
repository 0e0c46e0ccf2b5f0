namespace ActorCluster.Media;

/// <summary>The state of a media server.</summary>
/// <param name="Trouble">The reason why the server cannot be used now; null if it is healthy.</param>
/// <param name="Rooms">The number of open rooms.</param>
/// <param name="Connections">The number of peer connections, up to two for each participant.</param>
/// <param name="Load">The server's load, in units of about 0.085 % of a core.</param>
/// <param name="LoadMax">The load that the machine can carry if it does little else, in the same units.</param>
public sealed record MediaStatus(string? Trouble, int Rooms, int Connections, int Load, int LoadMax)
{
    /// <summary>Whether the server can be used.</summary>
    public bool IsHealthy => Trouble is null;
}
