using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Sharding;

/// <summary>The name of one of ActorCluster's shard regions, and the members that host it.</summary>
/// <param name="TypeName">The entity type, as operators see it.</param>
/// <param name="Role">Only members with this role host its entities; null for all members.</param>
/// <param name="IsInExistingCluster">
/// Whether the application runs the cluster. The region's name then gets a prefix, and the application's sharding
/// settings do not apply to it.
/// </param>
internal sealed record RegionPlan(string TypeName, string? Role = null, bool IsInExistingCluster = false)
{
    public const string Prefix = "actorcluster-";

    /// <summary>The name by which Akka.Cluster.Sharding knows the region.</summary>
    public string Name => IsInExistingCluster ? Prefix + TypeName : TypeName;

    /// <summary>Returns a warning if no member can host the entities; otherwise null.</summary>
    public string? NoHostsWarning(ActorSystem system) =>
        Role is null
        || Cluster.Get(system).State.Members.Any(member => member.Status == MemberStatus.Up && member.HasRole(Role))
            ? null
            : $"No member has the role '{Role}', so calls to the region {Name} fail. Start a node with that role.";
}
