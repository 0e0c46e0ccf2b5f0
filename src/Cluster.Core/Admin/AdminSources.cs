using ActorCluster.Controllers;
using ActorCluster.Diagnostics;
using ActorCluster.Membership;
using ActorCluster.Placement;

namespace ActorCluster.Admin;

/// <summary>The sources, besides the database, that the operators' views read.</summary>
/// <param name="Node">The node's state.</param>
/// <param name="Controllers">The node's controllers.</param>
/// <param name="Diagnostics">The node's diagnostic findings and shard counts.</param>
/// <param name="Links">The capacities of the links between zones.</param>
/// <param name="Options">All options of the node, for the support bundle.</param>
/// <param name="Description">The value of <c>Cluster:Description</c>.</param>
internal sealed record AdminSources(
    NodeState Node,
    ControllerRegistry Controllers,
    DiagnosticsFeature Diagnostics,
    ZoneLinks Links,
    object Options,
    string Description
);
