namespace ActorCluster.Media.Janus;

/// <summary>The timeouts for supervising Janus. Tests shorten them.</summary>
internal sealed record JanusTimes
{
    /// <summary>
    /// Janus is unhealthy if a health check takes longer. It is checked twice a second, so that is known within 3 s of
    /// its last reply.
    /// </summary>
    public TimeSpan ReplyTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// Janus is killed if it has not replied for this long. It rarely recovers, and browsers have given up by then.
    /// </summary>
    public TimeSpan SilenceMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// A Janus that keeps the ports of ended relays open is restarted when it has had no room for this long.
    /// </summary>
    public TimeSpan IdleBeforeRestart { get; init; } = TimeSpan.FromSeconds(5);
}
