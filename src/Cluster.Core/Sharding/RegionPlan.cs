using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Sharding;

/// <summary>Where one of our shard regions runs.</summary>
/// <param name="TypeName">The entity type, as operators see it.</param>
/// <param name="Role">Only members with this role host its entities; null for all members.</param>
/// <param name="IsBesideOthers">The application runs the cluster: the region gets a prefix, and takes none of its sharding settings.</param>
internal sealed record RegionPlan(string TypeName, string? Role = null, bool IsBesideOthers = false)
{
    public const string Prefix = "actorcluster-";

    /// <summary>The name by which Akka.Cluster.Sharding knows the region.</summary>
    public string Name => IsBesideOthers ? Prefix + TypeName : TypeName;

    /// <summary>Says so if no member can host the entities; else null.</summary>
    public string? WithoutHosts(ActorSystem system) =>
        Role is null
        || Cluster.Get(system).State.Members.Any(member => member.Status == MemberStatus.Up && member.HasRole(Role))
            ? null
            : $"No member has the role '{Role}', so calls to the region {Name} fail. Start a node with that role.";
}
