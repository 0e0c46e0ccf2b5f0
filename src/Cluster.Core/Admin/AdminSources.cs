using ActorCluster.Controllers;
using ActorCluster.Diagnostics;
using ActorCluster.Membership;
using ActorCluster.Placement;

namespace ActorCluster.Admin;

/// <summary>What the operators' views read beside the database.</summary>
/// <param name="Node">The node's state.</param>
/// <param name="Controllers">Its controllers.</param>
/// <param name="Diagnostics">Its findings and shard counts.</param>
/// <param name="Links">What the links between zones can carry.</param>
/// <param name="Options">All its options, for the support bundle.</param>
internal sealed record AdminSources(
    NodeState Node,
    ControllerRegistry Controllers,
    DiagnosticsFeature Diagnostics,
    ZoneLinks Links,
    object Options
);
