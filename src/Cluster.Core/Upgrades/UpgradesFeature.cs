using ActorCluster.Commands;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>
/// Repairs what earlier releases have stored, and takes over the rooms that the classic engine left in the database,
/// while the node prepares its schema. It comes after the features whose tables it repairs.
/// </summary>
internal sealed class UpgradesFeature(NodeState node, ChatHost host) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("take-over", 1, TakeOver.Statements),
        new("journal", 2, TagRepair.Statements),
        new("journal", 3, TagRepair.DropTrigger),
        new("search", 1, FirstSearchIndex.Create),
        new("search", 3, FirstSearchIndex.Retire),
        new("entities", 4, StaleKeys.Statements),
    ];

    private TakeOver? _takeOver;

    public override IReadOnlyList<Migration> Migrations => Tables;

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
