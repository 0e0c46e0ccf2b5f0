using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Membership;
using ActorCluster.Settings;

namespace ActorCluster.Controllers;

/// <summary>Who may run a controller, and who comes next.</summary>
/// <param name="Name">Of the controller.</param>
/// <param name="Hosts">Node names in order of preference; empty: every member, by its mode and the cluster's <see cref="FailoverOptions"/>.</param>
/// <param name="Mode">Which of them is wanted.</param>
internal sealed record ControllerPlan(string Name, ImmutableArray<string> Hosts, SingletonMode Mode)
{
    /// <summary>Also where fail-over is off: somebody must tell of the loss.</summary>
    public bool AlwaysFailsOver { get; init; }

    public SingletonMode ModeIn(MembershipSnapshot snapshot) =>
        Hosts.IsEmpty && Mode == SingletonMode.Sticky ? snapshot.Live.Options.Failover.Mode : Mode;

    /// <summary>A host of a lower tier gets it at once, whatever the mode.</summary>
    public int TierOf(Incarnation incarnation) =>
        !Hosts.IsEmpty ? 0
        : incarnation.FreeBy is not null ? 2
        : incarnation.Mode == NodeMode.Controller ? 0
        : 1;

    /// <summary>Members that may run it now, the one that should first.</summary>
    public ImmutableArray<Incarnation> Succession(MembershipSnapshot snapshot, ControllerRow row)
    {
        var order = Hosts.IsEmpty ? CommaList.Split(snapshot.Live.Options.Failover.Prefer) : Hosts;
        var hosts = snapshot
            .Members.Where(entry => row.Hosts.Contains(entry.Id) && (Hosts.IsEmpty || Hosts.Contains(entry.Name)))
            .OrderBy(TierOf)
            .ThenBy(entry => Hosts.IsEmpty && entry.Has(Incarnation.NoLan));
        return
        [
            .. ModeIn(snapshot) == SingletonMode.LastOnline
                ? hosts.ThenByDescending(entry => entry.Ordinal)
                : hosts.ThenBy(entry =>
                    order.IndexOf(entry.Name, 0, StringComparer.OrdinalIgnoreCase) is >= 0 and var at
                        ? at
                        : order.Length
                ),
        ];
    }

    /// <summary>Whether it waits for a node that stops in good order.</summary>
    public bool WaitsAfterStop(MembershipSnapshot snapshot) =>
        !AlwaysFailsOver && snapshot.Live.Options.Failover is not { Enabled: true, AtShutdown: true };

    /// <summary>Whether others must leave it to the node that had it last, however free it is, unless they are wanted. Nobody waits for a worker while a node is in controller mode.</summary>
    public bool WaitsForItsNode(ControllerRow row, MembershipSnapshot snapshot) =>
        row.Node.Length > 0
        && (
            row.IncarnationId == 0
                ? WaitsAfterStop(snapshot)
                : !AlwaysFailsOver && !snapshot.Live.Options.Failover.Enabled
        )
        && (
            !Hosts.IsEmpty
            || snapshot.Live.Options.Modes.GetValueOrDefault(row.Node) == NodeMode.Controller
            || !snapshot.Members.Any(entry => TierOf(entry) == 0)
        );

    /// <summary>Why a node gets it, for people.</summary>
    /// <param name="taker">The node.</param>
    /// <param name="row">As it was before.</param>
    /// <param name="snapshot">The members' rows.</param>
    public string WhyTo(Incarnation taker, ControllerRow row, MembershipSnapshot snapshot) =>
        row.Token == 0 ? "it was the first that could run it"
        : row.Wanted == taker.Name
            ? (
                Hosts.IsEmpty && taker.Mode == NodeMode.Controller
                    ? "it is in controller mode"
                    : "it was switched, given back, or its node is draining"
            )
        : row.IncarnationId == 0 ? "its node had stopped, or could not start it"
        : snapshot.Find(row.IncarnationId) is { State: IncarnationState.Down } former
            ? $"{former.Name} is down: {former.DownReason}"
        : $"{row.Node} did not renew its term";
}
