using ActorCluster.Common;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>
/// Joins or bootstraps a cluster that ActorCluster runs. It carries out what <see cref="JoinStep"/> decides, until this
/// node is a member.
/// </summary>
/// <remarks>Not thread-safe, except for <see cref="WaitsFor"/>.</remarks>
internal sealed class OwnClusterJoiner(
    ActorSystem system,
    Cluster cluster,
    MembershipTable table,
    Incarnation self,
    SharedSettings settings,
    IReadOnlyList<string> secretFingerprints,
    RuntimeOptions options,
    Task warmUp,
    OriginalClusterWait? originalClusterWait
) : IJoiner
{
    /// <summary>If a member has not admitted this node by then, the request is sent again.</summary>
    private static readonly TimeSpan AdmissionTimeout = TimeSpan.FromSeconds(2);

    /// <summary>
    /// A wait is logged only after this time, because most waits are too short to concern an operator.
    /// </summary>
    private static readonly TimeSpan LogWaitAfter = TimeSpan.FromSeconds(3);

    private readonly ReachabilityProbe _reachability = new(system);
    private readonly DatabaseCopyCheck _copyCheck = new(system, self);
    private string? _clusterToJoin;
    private long _contactedMemberId;
    private TimeSpan _contactedAt;
    private TimeSpan _waitsSince;
    private bool _isLogged;
    private volatile string? _waitsFor;

    public string? WaitsFor => _waitsFor;

    // If this node's secret differs from the one that the database records, the original cluster's members would reject
    // its links and never reply. The node does not wait in that case, because changing the secret is how operators run
    // a separate cluster on a copy.
    public bool SuspendsDowning(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now) =>
        originalClusterWait is not null
        && secretFingerprints.Contains(snapshot.SecretFingerprint)
        && originalClusterWait.ShouldWait(snapshot, monitor, now);

    public async Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        if (_clusterToJoin is not null && cluster.SelfMember.Status == MemberStatus.Up)
        {
            return await table.MarkUpAsync(_clusterToJoin, secretFingerprints[0]).ConfigureAwait(false)
                ? new JoinOutcome(IsMember: true)
                : new JoinOutcome(End: Restart("the cluster that it joined no longer exists"));
        }
        if (!cluster.State.Members.IsEmpty)
        {
            // This node is admitted, but not up yet. Becoming up requires a member that is up.
            return snapshot.Find(self.Id) is { State: IncarnationState.Bootstrapping } || snapshot.Members.Any()
                ? new JoinOutcome()
                : new JoinOutcome(End: Restart("all members that it joined are gone"));
        }
        if (snapshot.Find(self.Id) is { State: IncarnationState.Bootstrapping })
        {
            _clusterToJoin = snapshot.Cluster;
            cluster.Join(cluster.SelfAddress);
            return new JoinOutcome();
        }
        var silentMembers = snapshot.Members.Where(member => !monitor.HasHeartbeat(member)).ToList();
        if (silentMembers.FindAll(_copyCheck.IsUnknownTo) is [var other, ..])
        {
            // A member has replied that its database lacks this node's row. That proves a copy only if this node's
            // database still has the row, so it is read again: a database failover may have lost the row for all nodes.
            if ((await table.ReadAsync().ConfigureAwait(false)).Find(self.Id) is null)
                return new JoinOutcome();
            return new JoinOutcome(
                End: new NodeEnd(
                    ExitCodes.StoreMismatch,
                    $"This node's database is a copy: {other.Name} runs at {other.Address} on another one. "
                        + "Set Cluster:Store to the cluster's database. "
                        + "To run a separate cluster on the copy, give it another Cluster:Secret.",
                    Restarts: false
                )
            );
        }

        if (snapshot.Live.RejectionReason(snapshot.Members.Any()) is { } rejection)
            return new JoinOutcome(End: new NodeEnd(ExitCodes.Rejected, rejection, Restarts: false));
        var step = JoinStep.RejectIfNoVoters(snapshot, self, options.Downing.Role, options.HostList)
            ?? JoinStep.Next(snapshot, self, settings, secretFingerprints, monitor, _reachability.IsReachable);
        switch (step)
        {
            case JoinStep.Reject(var cause):
                return new JoinOutcome(End: new NodeEnd(ExitCodes.Rejected, cause, Restarts: false));
            case JoinStep.Bootstrap:
                await table
                    .BootstrapAsync(Guid.NewGuid().ToString("n"), settings.ToString(), secretFingerprints[0])
                    .ConfigureAwait(false);
                return new JoinOutcome(); // The next read shows which node bootstraps.
            case JoinStep.Join(var member):
                // Shard coordinators wait for a node's shard regions as soon as it is a member. So the node joins only
                // after its warm-up, when the regions can start at once.
                if (!warmUp.IsCompleted)
                    return new JoinOutcome();
                if (member.Id == _contactedMemberId && now - _contactedAt < AdmissionTimeout)
                    return new JoinOutcome();
                _clusterToJoin = snapshot.Cluster;
                _contactedMemberId = member.Id;
                _contactedAt = now;
                _waitsFor = null;
                cluster.Join(Address.Parse(member.Address));
                return new JoinOutcome();
            case JoinStep.Wait(var reason):
                if (_waitsFor != reason)
                {
                    _waitsFor = reason;
                    _waitsSince = now;
                    _isLogged = false;
                }
                if (_isLogged || now - _waitsSince < LogWaitAfter)
                    return new JoinOutcome();
                _isLogged = true;
                return new JoinOutcome(WaitReason: reason);
            case var unknown:
                throw new System.Diagnostics.UnreachableException($"Unknown join step: {unknown}.");
        }
    }

    private static NodeEnd Restart(string cause) => new(ExitCodes.Down, cause, Restarts: true);
}
