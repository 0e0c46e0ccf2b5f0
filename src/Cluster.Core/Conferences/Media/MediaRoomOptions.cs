namespace ActorCluster.Media;

/// <summary>The limits of a media room.</summary>
public sealed record MediaRoomOptions
{
    /// <summary>The maximum number of participants who send at once, 1 to 100; 24 by default.</summary>
    public int SendersMax { get; init; } = 24;

    /// <summary>
    /// The maximum video bit rate that a browser is asked to send, for all of its streams together: 64 to 20,000
    /// kbit/s; 1,500 by default.
    /// </summary>
    public int VideoKbitMax { get; init; } = 1_500;
}
