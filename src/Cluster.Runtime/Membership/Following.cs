using System.Collections.Immutable;
using ActorCluster.Common;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>Keeps a node's row in step with a cluster that the application runs. It never joins or downs a member of Akka.Cluster.</summary>
internal sealed class Following(Cluster cluster, MembershipTable table, Life self) : IJoining
{
    private static readonly TimeSpan WorthLoggingAfter = TimeSpan.FromSeconds(5);

    private volatile string? _waitsFor;
    private TimeSpan _waitsSince;
    private bool _isLogged;

    public string? WaitsFor => _waitsFor;

    /// <summary>The reasons for which a row may be marked as gone without overruling the application's split-brain resolver.</summary>
    /// <param name="reasons">What a node that runs its own cluster would try.</param>
    /// <param name="isMember">Akka.Cluster still counts the row's node as a member.</param>
    public static ImmutableArray<OutReason> Allowed(ImmutableArray<OutReason> reasons, bool isMember) =>
        [.. reasons.Where(reason => reason == OutReason.Dead || (!isMember && reason is OutReason.Silent or OutReason.Lost))];

    public static bool IsMember(Cluster cluster, Life life) =>
        cluster.State.Members.Any(member => life.Is(member.UniqueAddress) && member.Status != MemberStatus.Down);

    public async Task<JoinOutcome> NextAsync(Roster roster, LifeWatch watch, TimeSpan now)
    {
        if (cluster.SelfMember.Status != MemberStatus.Up) return Wait("the actor system is not up in its Akka.NET cluster yet", now);
        if (roster.Find(self.Id) is { State: LifeState.Starting })
        {
            if (!roster.In.Any())
            {
                await table.FoundAsync(Guid.NewGuid().ToString("n"), "", "").ConfigureAwait(false);
                return default; // The next read shows who was first.
            }
            if (roster.In.FirstOrDefault(life => !IsMember(cluster, life)) is { } other) return WaitFor(other, roster, watch, now);
        }
        _waitsFor = null;
        return new JoinOutcome(IsIn: await table.EnterAsync(roster.Cluster, "").ConfigureAwait(false));
    }

    /// <summary>A row whose heartbeat stands still is removed within seconds. One that moves belongs to another cluster.</summary>
    private JoinOutcome WaitFor(Life other, Roster roster, LifeWatch watch, TimeSpan now)
    {
        if (!watch.HasMoved(other)) return Wait($"the row of {other.Name}, which is no member, has not expired yet", now);
        var conflict = $"{other.Name} at {other.Address} uses the same tables, but is no member of this Akka.NET cluster.";
        return roster.SecretMark.Length == 0
            ? Wait($"{conflict} Stop it, or give one of the two clusters another database with WithClusterStore", now)
            : new JoinOutcome(End: new NodeEnd(
                ExitCodes.StoreMismatch,
                $"{conflict} It runs with WithClusterNode. Stop that cluster first, or name another database with WithClusterStore.",
                BeginsAnew: false));
    }

    private JoinOutcome Wait(string reason, TimeSpan now)
    {
        if (_waitsFor != reason)
        {
            _waitsFor = reason;
            _waitsSince = now;
            _isLogged = false;
        }
        if (_isLogged || now - _waitsSince < WorthLoggingAfter) return default;
        _isLogged = true;
        return new JoinOutcome(News: reason);
    }
}
