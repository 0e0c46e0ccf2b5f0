using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Presence;
using ActorCluster.Sharding;
using ActorCluster.Storage;
using Akka.Actor;

[assembly: Module<PresenceFeature>]

namespace ActorCluster.Presence;

/// <summary>Starts the shard region that tracks which users are online, and creates its table.</summary>
internal sealed class PresenceFeature(NodeState node, IPresenceHost host)
    : RegionFeature(node, PresenceRegion.TypeName),
        IUserRows,
        IModule
{
    public static IReadOnlyList<Migration> Tables { get; } = [new("presence", 1, PresenceStore.Statements)];

    public static IReadOnlyList<WireType> WireTypes => PresenceWire.Types;

    public IEnumerable<StoreStatement> Forget(string user) => [new PresenceStore(Node.Store).Delete(user)];

    public override async Task<ProbeFailure?> ProbeAsync() =>
        Plan is null || NoHostsWarning is not null
            ? null
            : await CallFailedException.ProbeAsync(host.PresenceOfAsync([Node.Name])).ConfigureAwait(false);

    protected override Task<IActorRef> StartAsync(NodeContext context, RegionPlan plan) =>
        PresenceRegion.StartAsync(
            context.System,
            plan,
            new PresenceStore(Node.Store),
            Node.Clock,
            ShardRegions.NewPlacement(Node),
            Node.IsParticipant
        );
}
