using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Common;
using Akka.Actor;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>Checks that the actor systems of the members reply to this node, before it joins them.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class ReachabilityProbe(ActorSystem system)
{
    private static readonly TimeSpan ReplyTimeout = TimeSpan.FromSeconds(2);

    /// <summary>Replies expire, because a link may fail while this node waits for another member.</summary>
    private static readonly TimeSpan ReplyValidFor = TimeSpan.FromSeconds(3);

    /// <summary>
    /// After this time without a reply, the connection is closed. After a network partition, a connection may exchange
    /// heartbeats while no actor reads its messages, and Akka.Remote never closes it.
    /// </summary>
    private static readonly TimeSpan ReconnectsAfter = 3 * ReplyTimeout;

    /// <summary>
    /// How many times <see cref="ReconnectsAfter"/> doubles while a member does not reply. On an overloaded machine a
    /// handshake takes longer, and each reconnection adds to the load.
    /// </summary>
    private static readonly TimeSpan ReconnectsAfterMax = 4 * ReconnectsAfter;

    private readonly Dictionary<long, (long Since, int Doublings)> _unanswered = [];
    private readonly Dictionary<long, (Task Reply, long SentAt)> _probes = [];
    private readonly ConcurrentDictionary<long, long> _repliedAt = new();

    /// <summary>
    /// Returns true if the member has replied recently. It is probed again before its reply expires, so that the
    /// replies of all members can be valid at the same moment.
    /// </summary>
    public bool IsReachable(Incarnation incarnation)
    {
        var hasRecentReply =
            _repliedAt.TryGetValue(incarnation.Id, out var at) && Stopwatch.GetElapsedTime(at) < ReplyValidFor;
        if (hasRecentReply)
            _unanswered.Remove(incarnation.Id);
        else
            ReconnectIfOverdue(incarnation);
        if (
            !_probes.TryGetValue(incarnation.Id, out var probe)
            || (
                probe.Reply.IsCompleted
                && (!hasRecentReply || Stopwatch.GetElapsedTime(probe.SentAt) > ReplyValidFor / 3)
            )
        )
            _probes[incarnation.Id] = (ProbeAsync(incarnation), Stopwatch.GetTimestamp());
        return hasRecentReply;
    }

    private void ReconnectIfOverdue(Incarnation incarnation)
    {
        if (_unanswered.TryAdd(incarnation.Id, (Stopwatch.GetTimestamp(), 0)))
            return;
        var (since, doublings) = _unanswered[incarnation.Id];
        if (Stopwatch.GetElapsedTime(since) <= new Backoff(ReconnectsAfter, ReconnectsAfterMax).After(doublings))
            return;
        _unanswered[incarnation.Id] = (Stopwatch.GetTimestamp(), doublings + 1);
        var remoting = (IRemoteActorRefProvider)((ExtendedActorSystem)system).Provider;
        // Without a UID, a quarantine only closes the connection.
        remoting.Quarantine(Address.Parse(incarnation.Address), uid: null);
    }

    private async Task ProbeAsync(Incarnation incarnation)
    {
        try
        {
            await system
                .ActorSelection($"{incarnation.Address}/system/cluster")
                .ResolveOne(ReplyTimeout)
                .ConfigureAwait(false);
            _repliedAt[incarnation.Id] = Stopwatch.GetTimestamp();
        }
        catch (Exception cause) when (cause is ActorNotFoundException or TaskCanceledException or AskTimeoutException)
        {
            _repliedAt.TryRemove(incarnation.Id, out _);
        }
    }
}
