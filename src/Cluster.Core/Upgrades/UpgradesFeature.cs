using ActorCluster.Commands;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using ActorCluster.Upgrades;

[assembly: Module<UpgradesFeature>]

namespace ActorCluster.Upgrades;

/// <summary>
/// Repairs what earlier releases have stored, and takes over the rooms that the classic engine left in the database,
/// while the node prepares its schema.
/// </summary>
internal sealed class UpgradesFeature(NodeState node, ChatHost host) : NodeFeature, IModule
{
    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("take-over", 1, TakeOver.Statements),
        new("search", 1, FirstSearchIndex.Create),
        new("search", 3, FirstSearchIndex.Retire),
    ];

    private TakeOver? _takeOver;

    /// <summary>Its migrations change other modules' tables, and a new feed handler must get the events that it takes over.</summary>
    public static Turn Turn => Turn.Late;

    public override IPreparationStep SchemaStep(NodeContext context) =>
        _takeOver = ClassicRoom.CreateTakeOver(
            node.Store,
            progress => node.WaitsFor = progress,
            context.Log,
            TimeProvider.System
        );

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        host.RenamedRooms = _takeOver!.Renamed;
        return Task.CompletedTask;
    }
}
