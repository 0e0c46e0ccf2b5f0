using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Sharding;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The node feature for one kind of room. It defines which keys belong to the kind, its rules and its shard region.
/// </summary>
internal abstract class RoomKindFeature : RegionFeature
{
    protected RoomKindFeature(NodeState node, RoomServices rooms, string typeName)
        : base(node, typeName)
    {
        Rooms = rooms;
        rooms.Kinds.Add(this);
    }

    protected RoomServices Rooms { get; }

    /// <summary>The key of the room that the readiness probe queries. No user can create that room.</summary>
    protected abstract string ProbeKey { get; }

    /// <summary>Creates a room's rules in their initial state; null if the key belongs to another kind.</summary>
    public abstract IRoomRules? NewRules(string key);

    public override async Task<ProbeFailure?> ProbeAsync() =>
        Plan is null || NoHostsWarning is not null
            ? null
            : await CallFailedException.ProbeAsync(Rooms.Host.MembershipAsync(ProbeKey, "")).ConfigureAwait(false);
}
