using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Modules;
using ActorCluster.Storage;
using ActorCluster.Upgrades;

[assembly: Module<EntityRepairsFeature>]

namespace ActorCluster.Upgrades;

/// <summary>Repairs the tags and keys that earlier releases have stored.</summary>
internal sealed class EntityRepairsFeature : NodeFeature, IModule
{
    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("journal", 2, TagRepair.Statements),
        new("journal", 3, TagRepair.DropTrigger),
        new("entities", 4, StaleKeys.Statements),
    ];

    public static IReadOnlyList<Type> After => [typeof(EntityKindsFeature)];
}
