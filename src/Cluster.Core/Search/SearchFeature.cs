using System.Diagnostics;
using ActorCluster.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.Search;

/// <summary>Runs the indexer on the oldest member that has rooms and wants an index.</summary>
internal sealed class SearchFeature(NodeState node, MessageSearch search, bool wantsIndex, IReadOnlyList<RoomKindFeature> kinds) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("search", 1, store => IndexTables.Former(store).Statements),
        new("search", 2, store => [.. new IndexTables(store).Statements, .. FinishedErasures.Statements(store)]),
    ];

    /// <summary>Nodes of 0.2.1 announce this, and choose the indexer of their own index among themselves.</summary>
    public const string IndexesFormer = "actorcluster:index";

    private const string Indexes = "actorcluster:index2";
    private static readonly TimeSpan s_dropEvery = TimeSpan.FromSeconds(10);

    private long _backlog;
    private long _largestBacklog;

    public MessageSearch Search => search;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IEnumerable<string?> Warnings => _backlog > search.Sizes.BacklogMax
        ? [$"The search index is being built: {100 - (100 * _backlog / Math.Max(_backlog, _largestBacklog))} % done. Until then, searches are slower and take more pages."]
        : [];

    private bool HasRooms => kinds.Any(kind => kind.Plan is not null);

    public override void Configure(NodeContext context)
    {
        search.ExpectsIndex = wantsIndex;
        if (wantsIndex && HasRooms) node.Capabilities.Add(Indexes);
        node.Meters.Show("search.backlog", "event", "The events that are not in the search index, on the node that builds it.", () => _backlog);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (HasRooms) context.WhileServing.Start(RunAsync, context.Log);
    }

    private async Task RunAsync(CancellationToken stop)
    {
        await using var indexer = new SearchIndexer(node.Store, search.Sizes);
        for (var pause = search.Sizes.LookEvery; ;)
        {
            await Task.Delay(pause == search.Sizes.LookEvery ? Beat.Until(pause) : pause, stop).ConfigureAwait(false);
            pause = search.Sizes.LookEvery;
            try
            {
                // The node must be able to stop while the database does not answer.
                if (node.Membership is { StoreFault: null }) pause = await StepAsync(indexer, stop).WaitAsync(stop).ConfigureAwait(false);
            }
            catch (Exception cause) when (cause is IndexChangedException or StoreUnavailableException || StoreErrors.IsOfTheStore(cause))
            {
                // The node reports that the database fails. The next step starts from what is stored.
            }
        }
    }

    /// <summary>Returns the pause before the next step.</summary>
    private async Task<TimeSpan> StepAsync(SearchIndexer indexer, CancellationToken stop)
    {
        var snapshot = node.Snapshot;
        var chosen = snapshot.Members.FirstOrDefault(member => member.Has(Indexes));
        var isChosen = chosen?.Name == node.Name;
        if (!isChosen) _backlog = _largestBacklog = 0;
        if (!isChosen && (wantsIndex || chosen is not null)) return search.Sizes.LookEvery;

        if (!snapshot.Incarnations.Any(incarnation => incarnation.State != IncarnationState.Down && incarnation.Has(IndexesFormer)))
            await indexer.DropFormerAsync(stop).ConfigureAwait(false);
        if (!isChosen)
        {
            await indexer.DropAsync(stop).ConfigureAwait(false);
            return s_dropEvery;
        }

        var began = Stopwatch.GetTimestamp();
        var hasWorked = await indexer.StepAsync(stop).ConfigureAwait(false);
        _backlog = indexer.Backlog;
        _largestBacklog = _backlog > search.Sizes.BacklogMax ? Math.Max(_largestBacklog, _backlog) : 0;

        // Half of one core at most, so that messages come first.
        return hasWorked ? Stopwatch.GetElapsedTime(began) : search.Sizes.LookEvery;
    }
}
