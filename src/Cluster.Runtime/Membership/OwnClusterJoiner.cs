using ActorCluster.Common;
using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>Carries out what <see cref="JoinStep"/> decides, until this node is a member.</summary>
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
    OriginalClusterWait? original
) : IJoiner
{
    /// <summary>If a member has not admitted this node by then, the request is sent again.</summary>
    private static readonly TimeSpan AdmittedWithin = TimeSpan.FromSeconds(2);

    /// <summary>Most waits end before an operator could read about them.</summary>
    private static readonly TimeSpan WorthLoggingAfter = TimeSpan.FromSeconds(3);

    private readonly ReachabilityProbe _reachability = new(system);
    private readonly DatabaseCopyCheck _copyCheck = new(system, self);
    private string? _joins;
    private long _asked;
    private TimeSpan _askedAt;
    private TimeSpan _waitsSince;
    private bool _isLogged;
    private volatile string? _waitsFor;

    public string? WaitsFor => _waitsFor;

    // A node with another secret would get no answer, and is meant to form a separate cluster.
    public bool SuspendsDowning(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now) =>
        original is not null
        && secretFingerprints.Contains(snapshot.SecretFingerprint)
        && original.Lasts(snapshot, monitor, now);

    public async Task<JoinOutcome> NextAsync(MembershipSnapshot snapshot, PeerMonitor monitor, TimeSpan now)
    {
        if (_joins is not null && cluster.SelfMember.Status == MemberStatus.Up)
        {
            return await table.EnterAsync(_joins, secretFingerprints[0]).ConfigureAwait(false)
                ? new JoinOutcome(IsMember: true)
                : new JoinOutcome(End: Restart("the cluster that it joined is no more"));
        }
        if (!cluster.State.Members.IsEmpty)
        {
            // Admitted, but not up yet. That requires a member that is up.
            return snapshot.Find(self.Id) is { State: IncarnationState.Bootstrapping } || snapshot.Members.Any()
                ? new JoinOutcome()
                : new JoinOutcome(End: Restart("everybody whom it joined is gone"));
        }
        if (snapshot.Find(self.Id) is { State: IncarnationState.Bootstrapping })
        {
            _joins = snapshot.Cluster;
            cluster.Join(cluster.SelfAddress);
            return new JoinOutcome();
        }
        if (
            snapshot.Members.Where(member => !monitor.HasHeartbeat(member)).ToList().FindAll(_copyCheck.IsUnknownTo)
            is [var other, ..]
        )
        {
            // Read after the answer: a fail-over of the database may have lost this node's row for everybody.
            if ((await table.ReadAsync().ConfigureAwait(false)).Find(self.Id) is null)
                return new JoinOutcome();
            return new JoinOutcome(
                End: new NodeEnd(
                    ExitCodes.StoreMismatch,
                    $"This node's database is a copy: {other.Name} runs at {other.Address} on another one. Give Cluster:Store the cluster's database. "
                        + "To run a separate cluster on the copy, give it another Cluster:Secret.",
                    Restarts: false
                )
            );
        }

        if (snapshot.Live.Refusal(snapshot.Members.Any()) is { } rejection)
            return new JoinOutcome(End: new NodeEnd(ExitCodes.Refused, rejection, Restarts: false));
        var step = JoinStep.WithoutVoters(snapshot, self, options.Downing.Role, options.HostList)
            ?? JoinStep.Next(snapshot, self, settings, secretFingerprints, monitor, _reachability.IsReachable);
        switch (step)
        {
            case JoinStep.Reject(var why):
                return new JoinOutcome(End: new NodeEnd(ExitCodes.Refused, why, Restarts: false));
            case JoinStep.Bootstrap:
                await table
                    .BootstrapAsync(Guid.NewGuid().ToString("n"), settings.ToString(), secretFingerprints[0])
                    .ConfigureAwait(false);
                return new JoinOutcome(); // The next read shows which node bootstraps.
            case JoinStep.Join(var member):
                // Coordinators wait for a node as soon as it is a member, so its regions must start at once.
                if (!warmUp.IsCompleted)
                    return new JoinOutcome();
                if (member.Id == _asked && now - _askedAt < AdmittedWithin)
                    return new JoinOutcome();
                _joins = snapshot.Cluster;
                _asked = member.Id;
                _askedAt = now;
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
                if (_isLogged || now - _waitsSince < WorthLoggingAfter)
                    return new JoinOutcome();
                _isLogged = true;
                return new JoinOutcome(WaitReason: reason);
            case var unknown:
                throw new System.Diagnostics.UnreachableException($"No way to carry out {unknown}.");
        }
    }

    private static NodeEnd Restart(string why) => new(ExitCodes.Down, why, Restarts: true);
}
