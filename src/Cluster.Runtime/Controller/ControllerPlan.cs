using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Membership;
using ActorCluster.Settings;

namespace ActorCluster.Controller;

/// <summary>The placement policy of a controller: which nodes may run it, and in which order they take over.</summary>
/// <param name="Name">The controller's name.</param>
/// <param name="Hosts">
/// Node names in order of preference. If it is empty, every member may run the controller, ordered by its
/// <see cref="NodeMode"/> and the cluster's <see cref="FailoverOptions"/>.
/// </param>
/// <param name="Mode">Which host is preferred while several are up.</param>
internal sealed record ControllerPlan(string Name, ImmutableArray<string> Hosts, SingletonMode Mode)
{
    /// <summary>
    /// Whether the controller fails over even if failover is disabled. For example, the controller that reports lost
    /// nodes needs this, because otherwise the loss of its own node would go unreported.
    /// </summary>
    public bool AlwaysFailsOver { get; init; }

    /// <summary>
    /// Returns the effective mode. A controller that names no hosts and has the default mode uses the cluster's
    /// <see cref="FailoverOptions.Mode"/>.
    /// </summary>
    public SingletonMode EffectiveMode(MembershipSnapshot snapshot) =>
        Hosts.IsEmpty && Mode == SingletonMode.Sticky ? snapshot.Live.Options.Failover.Mode : Mode;

    /// <summary>
    /// Returns a host's priority tier, of which 0 is the most preferred. A node that drains or is a front end is in
    /// tier 2. Any other node is in tier 0 if its mode is <see cref="NodeMode.Controller"/>, and otherwise in tier 1.
    /// If <see cref="Hosts"/> is not empty, all hosts are in tier 0. The controller moves to a host of a more preferred
    /// tier whatever its <see cref="SingletonMode"/>.
    /// </summary>
    public int TierOf(Incarnation incarnation)
    {
        if (!Hosts.IsEmpty)
            return 0;
        if (incarnation.FreeBy is not null)
            return 2;
        return incarnation.Mode == NodeMode.Controller ? 0 : 1;
    }

    /// <summary>Returns the members that may run the controller now, the preferred one first.</summary>
    public ImmutableArray<Incarnation> Succession(MembershipSnapshot snapshot, ControllerRow row)
    {
        var order = Hosts.IsEmpty ? CommaList.Split(snapshot.Live.Options.Failover.Prefer) : Hosts;
        var hosts = snapshot
            .Members.Where(member => row.Hosts.Contains(member.Id) && (Hosts.IsEmpty || Hosts.Contains(member.Name)))
            .OrderBy(TierOf)
            .ThenBy(member => Hosts.IsEmpty && member.Has(Incarnation.NoLan));
        return EffectiveMode(snapshot) == SingletonMode.LastOnline
            ? [.. hosts.ThenByDescending(member => member.Ordinal)]
            : [.. hosts.ThenBy(PositionInOrder)];

        // Nodes that the order does not name come last.
        int PositionInOrder(Incarnation host) =>
            order.IndexOf(host.Name, 0, StringComparer.OrdinalIgnoreCase) is >= 0 and var index ? index : order.Length;
    }

    /// <summary>
    /// Whether the controller waits for its node to return after a graceful stop, instead of failing over.
    /// </summary>
    public bool WaitsAfterStop(MembershipSnapshot snapshot) =>
        !AlwaysFailsOver && snapshot.Live.Options.Failover is not { Enabled: true, AtShutdown: true };

    /// <summary>
    /// Whether the controller is reserved for the node that ran it last. Other nodes then do not take it, even if it is
    /// free, unless a move to them was requested.
    /// </summary>
    public bool WaitsForItsNode(ControllerRow row, MembershipSnapshot snapshot)
    {
        if (row.Node.Length == 0)
            return false;
        var wasReleased = row.IncarnationId == 0;
        var isFailoverOff = wasReleased
            ? WaitsAfterStop(snapshot)
            : !AlwaysFailsOver && !snapshot.Live.Options.Failover.Enabled;
        if (!isFailoverOff)
            return false;
        // A controller without explicit hosts would move to a member in controller mode anyway. So while there is such
        // a member, the controller waits only for a node that is in controller mode too.
        return !Hosts.IsEmpty
            || snapshot.Live.Options.Modes.GetValueOrDefault(row.Node) == NodeMode.Controller
            || !snapshot.Members.Any(member => TierOf(member) == 0);
    }

    /// <summary>
    /// Explains to operators why a node takes over the controller. The text follows "CONTROLLER runs on NODE:".
    /// </summary>
    /// <param name="newHolder">The node that takes over.</param>
    /// <param name="row">The controller's row before the takeover.</param>
    /// <param name="snapshot">The membership snapshot.</param>
    public string DescribeTakeover(Incarnation newHolder, ControllerRow row, MembershipSnapshot snapshot)
    {
        if (row.Token == 0)
            return "this node was the first that could run the controller";
        if (row.RequestedNode == newHolder.Name)
        {
            if (Hosts.IsEmpty && newHolder.Mode == NodeMode.Controller)
                return "it is in controller mode";
            if (
                snapshot.Members.FirstOrDefault(member => member.Name == row.Node) is { } left
                && TierOf(left) > TierOf(newHolder)
            )
                return $"it has left {left.Name}, which is being freed of work";
            var isPreferred =
                EffectiveMode(snapshot) != SingletonMode.Sticky
                && Succession(snapshot, row).FirstOrDefault()?.Id == newHolder.Id;
            return isPreferred ? "it is the preferred node" : "it was switched by an operator";
        }
        if (row.IncarnationId == 0)
            return "its previous node has released it, as in a graceful shutdown";
        return snapshot.Find(row.IncarnationId) is { State: IncarnationState.Down } previous
            ? $"{previous.Name} {(previous.Name == newHolder.Name ? "has restarted" : "is down")}: {previous.DownReason}"
            : $"{row.Node} did not renew its term";
    }
}
