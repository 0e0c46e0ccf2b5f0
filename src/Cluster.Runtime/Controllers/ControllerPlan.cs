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

    public SingletonMode ModeIn(Roster roster) => Hosts.IsEmpty && Mode == SingletonMode.Sticky ? roster.Live.Options.Failover.Mode : Mode;

    /// <summary>A host of a lower tier gets it at once, whatever the mode.</summary>
    public int TierOf(Life life) => !Hosts.IsEmpty ? 0 : life.FreeBy is not null ? 2 : life.Mode == NodeMode.Controller ? 0 : 1;

    /// <summary>Members that may run it now, the one that should first.</summary>
    public ImmutableArray<Life> Succession(Roster roster, ControllerRow row)
    {
        var order = Hosts.IsEmpty ? CommaList.Split(roster.Live.Options.Failover.Prefer) : Hosts;
        var hosts = roster.In.Where(l => row.Hosts.Contains(l.Id) && (Hosts.IsEmpty || Hosts.Contains(l.Name)))
            .OrderBy(TierOf).ThenBy(l => Hosts.IsEmpty && l.Has(Life.NoLan));
        return
        [
            .. ModeIn(roster) == SingletonMode.LastOnline
                ? hosts.ThenByDescending(l => l.Place)
                : hosts.ThenBy(l => order.IndexOf(l.Name, 0, StringComparer.OrdinalIgnoreCase) is >= 0 and var at ? at : order.Length),
        ];
    }

    /// <summary>Whether it waits for a node that stops in good order.</summary>
    public bool WaitsAfterStop(Roster roster) => !AlwaysFailsOver && roster.Live.Options.Failover is not { Enabled: true, AtShutdown: true };

    /// <summary>Whether others must leave it to the node that had it last, however free it is, unless they are wanted. Nobody waits for a worker while a node is in controller mode.</summary>
    public bool WaitsForItsNode(ControllerRow row, Roster roster) =>
        row.Node.Length > 0 && (row.Life == 0 ? WaitsAfterStop(roster) : !AlwaysFailsOver && !roster.Live.Options.Failover.Enabled)
        && (!Hosts.IsEmpty || roster.Live.Options.Modes.GetValueOrDefault(row.Node) == NodeMode.Controller || !roster.In.Any(l => TierOf(l) == 0));

    /// <summary>Why a node gets it, for people.</summary>
    /// <param name="taker">The node.</param>
    /// <param name="row">As it was before.</param>
    /// <param name="roster">The members' rows.</param>
    public string WhyTo(Life taker, ControllerRow row, Roster roster) =>
        row.Token == 0 ? "it was the first that could run it"
        : row.Wanted == taker.Name ? (Hosts.IsEmpty && taker.Mode == NodeMode.Controller ? "it is in controller mode" : "it was switched, given back, or its node is draining")
        : row.Life == 0 ? "its node had stopped, or could not start it"
        : roster.Find(row.Life) is { State: LifeState.Out } former ? $"{former.Name} is down: {former.Why}"
        : $"{row.Node} did not renew its term";
}
