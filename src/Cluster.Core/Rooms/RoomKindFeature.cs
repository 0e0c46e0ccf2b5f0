using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Sharding;

namespace ActorCluster.Rooms;

/// <summary>One kind of room: which keys are its own, its rules and its region.</summary>
internal abstract class RoomKindFeature(NodeState node, RoomServices rooms, string typeName)
    : RegionFeature(node, typeName)
{
    protected RoomServices Rooms { get; } = rooms;

    /// <summary>The key of a room that the readiness probe asks for, and that no user can have made.</summary>
    protected abstract string ProbeKey { get; }

    /// <summary>The empty rules for a room; null if its key is of another kind.</summary>
    public abstract IRoomRules? NewRules(string key);

    public override async Task<ProbeFailure?> ProbeAsync() =>
        Plan is null || WithoutHosts is not null
            ? null
            : await HostException.ProbeAsync(Rooms.Host.MembershipAsync(ProbeKey, "")).ConfigureAwait(false);
}
