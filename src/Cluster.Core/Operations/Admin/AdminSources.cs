using ActorCluster.Controller;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Placement;

namespace ActorCluster.Admin;

/// <summary>The sources, besides the database, that the operators' views read.</summary>
/// <param name="Node">The node's state.</param>
/// <param name="Controllers">The node's controllers.</param>
/// <param name="Diagnostics">The node's diagnostic findings and shard counts.</param>
/// <param name="Options">All options of the node, for the support bundle.</param>
internal sealed record AdminSources(
    NodeState Node,
    ControllerRegistry Controllers,
    DiagnosticsFeature Diagnostics,
    ClusterOptions Options
)
{
    /// <summary>The capacities of the links between zones.</summary>
    public ZoneLinks Links { get; } = ZoneLinks.Parse(Options.Placement.Links)!;

    public string Description => Options.Description;
}
