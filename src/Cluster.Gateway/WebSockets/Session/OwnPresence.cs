namespace ActorCluster.Gateway;

/// <summary>Makes a connection's user online for as long as it lasts. Thread-safe.</summary>
internal sealed class OwnPresence(GatewaySession session)
{
    /// <summary>The announced command may never come, because another tab has sent it.</summary>
    private static readonly TimeSpan s_awaitedMax = TimeSpan.FromMinutes(1);

    private readonly Lock _lock = new();
    private TimeSpan? _countsAt;
    private bool _isCounted;

    /// <param name="becomesInvisible">Whether the connection counts only once that status is stored.</param>
    public void Begin(bool becomesInvisible)
    {
        if (session.Caller.Guest is not null)
            return;
        lock (_lock)
            _countsAt = session.Now + s_awaitedMax;
        if (!becomesInvisible)
            Count();
    }

    /// <summary>Counts the connection, unless it is counted or has ended.</summary>
    public void Count() => Tick(TimeSpan.MaxValue);

    public void Tick(TimeSpan now)
    {
        lock (_lock)
        {
            if (_countsAt is not { } due || now < due)
                return;
            (_countsAt, _isCounted) = (null, true);
            session.Gateway.Host.Presence.Connected(session.User);
        }
    }

    public void End()
    {
        lock (_lock)
        {
            if (_isCounted)
                session.Gateway.Host.Presence.Disconnected(session.User);
            (_countsAt, _isCounted) = (null, false);
        }
    }
}
