using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Search;
using ActorCluster.Storage;

[assembly: Module<SearchFeature>]

namespace ActorCluster.Search;

/// <summary>
/// Runs the <see cref="SearchIndexer"/> on the oldest cluster member that hosts rooms and has the index enabled.
/// </summary>
internal sealed class SearchFeature(NodeState node, MessageSearch search, ClusterOptions options, RoomKinds kinds)
    : NodeFeature,
        IModule
{
    /// <summary>Builds the search index.</summary>
    /// <value>One node</value>
    public const string SearchIndexTask = "search-index";

    public static IReadOnlyList<Migration> Tables { get; } =
    [new("search", 2, store => new IndexTables(store).Statements)];

    /// <summary>
    /// The entry in <see cref="NodeState.Capabilities"/> by which a node announces that it can build the index.
    /// </summary>
    private const string IndexCapability = "actorcluster:index2";
    private static readonly TimeSpan s_dropInterval = TimeSpan.FromSeconds(10);

    private long _backlog;
    private long _largestBacklog;

    public MessageSearch Search => search;

    public static IReadOnlyList<(string Name, Type Type)> Sections => [("Search", typeof(SearchOptions))];

    public override IEnumerable<Finding?> Warnings =>
        Backlog > search.Sizes.BacklogMax
            ?
            [
                Finding.Warning(
                    Codes.SearchIndexing,
                    $"The search index is being built: {PercentDone} % done. "
                        + "Until then, searches are slower and take more pages."
                ),
            ]
            : [];

    private long PercentDone => 100 - (100 * _backlog / Math.Max(_backlog, _largestBacklog));

    private long Backlog => _backlog > 0 && node.IsSelf(Indexer) ? _backlog : 0;

    private Incarnation? Indexer => TaskPlacement.OldestWith(node, IndexCapability);

    public override void Configure(NodeContext context)
    {
        search.ExpectsIndex = options.Search.Index;
        if (options.Search.Index && kinds.IsAnyEnabled)
            node.Capabilities.Add(IndexCapability);
        node.Meters.ObserveCount(Metrics.SearchBacklog, () => Backlog);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (kinds.IsAnyEnabled)
            context.WhileServing.Start(stop => RunAsync(context.Tasks, stop), context.Log);
    }

    private async Task RunAsync(TaskRunner tasks, CancellationToken stop)
    {
        await using var indexer = new SearchIndexer(node.Store, search.Sizes);
        var task = new BackgroundTask(
            SearchIndexTask,
            "New messages are not added to the search index",
            search.Sizes.PollInterval,
            cancel => StepAsync(indexer, cancel)
        )
        {
            // If no node has the index enabled, any node may drop it.
            ShouldRunHere = () => Indexer is { } chosen ? node.IsSelf(chosen) : !options.Search.Index,
        };
        await tasks.RunAsync(task, stop).ConfigureAwait(false);
    }

    private async Task<NextStep> StepAsync(SearchIndexer indexer, CancellationToken stop)
    {
        try
        {
            if (!options.Search.Index)
            {
                await indexer.DropAsync(stop).ConfigureAwait(false);
                return NextStep.After(s_dropInterval);
            }

            var hasWorked = await indexer.StepAsync(stop).ConfigureAwait(false);
            _backlog = indexer.Backlog;
            _largestBacklog = _backlog > search.Sizes.BacklogMax ? Math.Max(_largestBacklog, _backlog) : 0;
            return NextStep.SoonIf(hasWorked);
        }
        catch (IndexChangedException)
        {
            // Another writer changed the index. The next step starts from the state that it has stored.
            return NextStep.AfterPeriod;
        }
    }
}
