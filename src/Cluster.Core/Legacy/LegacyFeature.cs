using ActorCluster.Commands;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Legacy;

/// <summary>
/// Takes over the rooms that the classic engine left in the database, while the node prepares its schema.
/// </summary>
internal sealed class LegacyFeature(NodeState node, ChatHost host) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables = [new("take-over", 1, TakeOver.Statements)];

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
        host.ClassicNames = _takeOver!.Renamed;
        return Task.CompletedTask;
    }
}
