using System.Collections.Immutable;
using ActorCluster.Membership;

namespace ActorCluster.Gateway;

/// <summary>Keeps a client informed of where to reconnect if this node fails, and how soon.</summary>
internal sealed class FailoverAdvice(GatewaySession session)
{
    /// <summary>
    /// The client is sent a new reconnect period only if the period has changed by more than this many milliseconds,
    /// and by more than half of the value that was last sent.
    /// </summary>
    private const int SpreadStepMs = 50;

    // This is read before the hosts, so that a node which joins in between is not missed.
    private int _arrivals = session.Gateway.NodeChanges.Arrivals;

    /// <inheritdoc cref="ClusterGateway.SpreadMs" />
    public int SpreadMs { get; private set; } = session.Gateway.SpreadMs;

    /// <summary>The hosts that the client knows.</summary>
    public ImmutableArray<ChatNode> Hosts { get; private set; } = session.Gateway.Hosts(session, withSelf: true);

    /// <summary>Sends the client a frame if its advice is outdated.</summary>
    public void Refresh(int spreadMs)
    {
        var hasNewHost = TryUpdateHosts();
        if (!hasNewHost && Math.Abs(spreadMs - SpreadMs) <= Math.Max(SpreadStepMs, SpreadMs / 2))
            return;
        SpreadMs = spreadMs;
        session.Writer.Send(ServerFrames.Spread(spreadMs, hasNewHost ? Hosts : []));
    }

    // Only a new address counts. A node that has left may be back by the time that the client needs it.
    private bool TryUpdateHosts()
    {
        var arrivals = session.Gateway.NodeChanges.Arrivals;
        if (arrivals == _arrivals)
            return false;
        _arrivals = arrivals;
        var hosts = session.Gateway.Hosts(session, withSelf: true);
        if (hosts.All(IsKnown))
            return false;
        Hosts = hosts;
        return true;
    }

    private bool IsKnown(ChatNode host) => Hosts.Any(known => known.Url == host.Url);
}
