using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Storage;

[assembly: Module<JournalFeature>]

namespace ActorCluster.Persistence;

/// <summary>
/// The node feature for ActorCluster's journal and snapshot store. It also runs the probe that checks whether writes
/// succeed.
/// </summary>
internal sealed class JournalFeature(NodeState node) : NodeFeature, IModule
{
    public static IReadOnlyList<Migration> Tables { get; } =
    [new("journal", 1, JournalSchema.Statements), new("feed-cursors", 1, store => [FeedCursorTable.Statement(store)])];

    private readonly TaskCompletionSource _tablesReady = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <remarks>
    /// Recoveries wait for the tables only in an existing cluster. If the node owns the cluster, an actor that starts
    /// before the node may be blocking the node's start, so it must not wait.
    /// </remarks>
    [Shared]
    public JournalStore Store =>
        field ??= new(node.Store) { TablesReady = node.OwnsCluster ? Task.CompletedTask : _tablesReady.Task };

    public static Turn Turn => Turn.Early;

    public override void Configure(NodeContext context)
    {
        const string Key = $"{JournalSetup.Journal}.replay-filter.mode";
        if (context.System.Settings.Config.GetString(Key, "off") is not "off" and var mode)
            throw new ClusterStartException(
                $"{Key} is '{mode}', which drops acknowledged events of a persistent actor that "
                    + "returns to a node. Set it to off."
            );
    }

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        _tablesReady.TrySetResult();
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership) =>
        context.WhileServing.Start(
            new WriteWatch(Store.DisposeWith(context.System), node.Name, context.Log).RunAsync,
            context.Log
        );
}
