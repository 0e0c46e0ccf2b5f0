namespace ActorCluster.Gateway;

/// <summary>What a connection's silence calls for.</summary>
internal enum SilenceStep
{
    None,
    Ping,
    Abort,
}

/// <summary>
/// Decides when a silent client is pinged, and when it is given up. It counts ticks and not time, so that
/// a pause of this process is not taken for the client's silence.
/// </summary>
internal sealed class SilenceWatch
{
    public static readonly TimeSpan TickEvery = GatewayLimits.TicksPerCheck * GatewayLimits.TickEvery;

    /// <summary>One tick early, so that the ping comes before a client checks the link itself.</summary>
    public static readonly int PingAtTick = TicksWithin(GatewayLimits.PingEvery) - 1;

    public static readonly int AbortAtTick = TicksWithin(GatewayLimits.PingEvery + GatewayLimits.PongTimeout);

    private int _silentTicks;

    /// <summary>
    /// Whether the client cannot see pings, as a browser cannot, and checks its link with a command. It gets a frame
    /// with each ping, so that it need not ask again.
    /// </summary>
    public bool ChecksItsLink { get; private set; }

    public void Observe(ClientFrame.Command command) => ChecksItsLink |= command.Name == CommandNames.Ping;

    public SilenceStep Tick(bool hasReceived)
    {
        _silentTicks = hasReceived ? 0 : _silentTicks + 1;
        if (_silentTicks == PingAtTick)
            return SilenceStep.Ping;
        return _silentTicks == AbortAtTick ? SilenceStep.Abort : SilenceStep.None;
    }

    /// <summary>The count begins up to a tick after the client's last frame.</summary>
    private static int TicksWithin(TimeSpan time) => (int)(time / TickEvery) - 1;
}
