namespace ActorCluster.Media.Janus;

/// <summary>The timeouts for supervising Janus. Tests shorten them.</summary>
internal sealed record JanusTimes
{
    /// <summary>
    /// The time limit of a health check, after which Janus counts as unhealthy. Checks are half a second apart, so by
    /// default a hang is detected within 3 s of the last reply.
    /// </summary>
    public TimeSpan ReplyTimeout { get; init; } = TimeSpan.FromSeconds(2);

    /// <summary>
    /// The node gives up on Janus if it has not replied for this long, and kills it if the node has started it. Janus
    /// rarely recovers from such a hang, and browsers have given up by then.
    /// </summary>
    public TimeSpan SilenceMax { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// Janus versions before 1.3.2 keep the ports of ended media relays open. If such ports are open, a Janus that this
    /// node has started is restarted once it has hosted no media room for this long.
    /// </summary>
    public TimeSpan IdleBeforeRestart { get; init; } = TimeSpan.FromSeconds(5);
}
