namespace ActorCluster.Media;

/// <summary>The state of a media server.</summary>
/// <param name="Trouble">Why it cannot be used now; null where it can.</param>
/// <param name="Rooms">Open rooms.</param>
/// <param name="Connections">Connections of people, up to two each.</param>
/// <param name="Load">What it carries, in units of about 0.085 % of a core.</param>
/// <param name="LoadMax">What its machine can carry if it does little else.</param>
public sealed record MediaStatus(string? Trouble, int Rooms, int Connections, int Load, int LoadMax)
{
    /// <summary>It can be used.</summary>
    public bool IsHealthy => Trouble is null;
}
