using System.Collections.Immutable;
using ActorCluster.Common;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>
/// Keeps a node's row in step with a cluster that the application runs. It never joins or downs a member of
/// Akka.Cluster.
/// </summary>
internal sealed class ExistingClusterJoiner(Cluster cluster, MembershipTable table, Incarnation self) : IJoiner
{
    private static readonly TimeSpan LogWaitAfter = TimeSpan.FromSeconds(5);

    private volatile string? _waitsFor;
    private TimeSpan _waitsSince;
    private bool _isLogged;

    public string? WaitsFor => _waitsFor;

    /// <summary>
    /// Returns those reasons for which a row may be marked as down without overruling the application's split-brain
    /// resolver.
    /// </summary>
    /// <param name="reasons">The reasons that would apply if ActorCluster ran the cluster.</param>
    /// <param name="isMember">Whether Akka.Cluster still counts the row's node as a member.</param>
    public static ImmutableArray<DownReason> AllowedReasons(ImmutableArray<DownReason> reasons, bool isMember) =>
        [
            .. reasons.Where(reason =>
                reason == DownReason.Crashed || (!isMember && reason is DownReason.Silent or DownReason.Unresponsive)
            ),
        ];

    public static bool IsMember(Cluster cluster, Incarnation incarnation) =>
        cluster.State.Members.Any(member => incarnation.Is(member.UniqueAddress) && member.Status != MemberStatus.Down);

    public async Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        if (cluster.SelfMember.Status != MemberStatus.Up)
            return Wait("the actor system is not up in its Akka.NET cluster yet", now);
        if (snapshot.Find(self.Id) is { State: IncarnationState.Starting })
        {
            if (!snapshot.Members.Any())
            {
                await table.BootstrapAsync(Guid.NewGuid().ToString("n"), "", "").ConfigureAwait(false);
                return default; // The next read shows which node was first.
            }
            if (snapshot.Members.FirstOrDefault(incarnation => !IsMember(cluster, incarnation)) is { } other)
                return WaitFor(other, snapshot, monitor, now);
        }
        _waitsFor = null;
        return new JoinOutcome(IsMember: await table.MarkUpAsync(snapshot.Cluster, "").ConfigureAwait(false));
    }

    /// <summary>
    /// Handles a row that is up although its node is not a member of Akka.Cluster. If its heartbeat has stopped, it
    /// will be marked as down within seconds. If it still has a heartbeat, it belongs to another cluster.
    /// </summary>
    private JoinOutcome WaitFor(Incarnation other, MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        if (!monitor.HasHeartbeat(other))
            return Wait($"the row of {other.Name}, which is not a member, has not expired yet", now);
        var conflict =
            $"{other.Name} at {other.Address} uses the same tables, but is not a member of this Akka.NET cluster.";
        return snapshot.SecretFingerprint.Length == 0
            ? Wait($"{conflict} Stop it, or give one of the two clusters another database with WithClusterStore", now)
            : new JoinOutcome(
                End: new NodeEnd(
                    ExitCodes.StoreMismatch,
                    $"{conflict} It runs with WithClusterNode. "
                        + "Stop that cluster first, or name another database with WithClusterStore.",
                    Restarts: false
                )
            );
    }

    private JoinOutcome Wait(string reason, TimeSpan now)
    {
        if (_waitsFor != reason)
        {
            _waitsFor = reason;
            _waitsSince = now;
            _isLogged = false;
        }
        if (_isLogged || now - _waitsSince < LogWaitAfter)
            return default;
        _isLogged = true;
        return new JoinOutcome(WaitReason: reason);
    }
}
