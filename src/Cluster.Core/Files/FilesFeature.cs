using ActorCluster.Background;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Files;

/// <summary>Gives a node its file stores, and watches them. A store that fails is a warning: the chat goes on without files.</summary>
internal sealed class FilesFeature(
    NodeState node,
    FileContents contents,
    FileStoreOptions options,
    IReadOnlyList<string> secrets
) : NodeFeature
{
    private static readonly TimeSpan s_countEvery = TimeSpan.FromHours(1);

    private volatile string?[] _census = [];
    private volatile string[] _ofUse = [];
    private long? _countedAt;

    public override IEnumerable<string?> Warnings =>
        [
            .. contents.Stores.Others.Select(store => store.Warning),
            contents.Lost.Warning,
            .. _ofUse,
            .. TakesCensus() ? _census : [],
        ];

    public override void Configure(NodeContext context)
    {
        contents.Stores.Configure(
            options,
            context.Services.GetService<S3Support>(),
            context.Services.GetServices<IFileStore>()
        );
        foreach (var store in contents.Stores.Others)
            (store.MayMark, store.ReportedAtLeast) = (true, 3 * node.Times.DiagnosticsInterval);
        contents.Owners.Secrets = secrets;
        contents.Owners.IsNode = true;
        contents.MayLeaveDatabase = () => node.MemberWithout(FileStores.Capability) is null;
    }

    public override void Joining(NodeContext context, MembershipAgent membership) =>
        membership.StoreLostCommits += contents.Strays.CountAgain;

    /// <summary>The tool takes the seal of the node that has claimed last, so a node that is ready must have claimed.</summary>
    /// <remarks>A failure must not keep the chat from starting. <see cref="WatchAsync"/> tries again, and reports it.</remarks>
    public override async Task RegionsStartedAsync(NodeContext context, MembershipAgent membership)
    {
        if (contents.Stores.Others.Count > 0)
            await ((Task)contents.Owners.ClaimAsync()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        var every = node.Times.FileStoreInterval;
        context.Run(
            new("file-stores", "The file stores are not watched", every, WatchAsync)
            {
                StepMax = TimeSpan.FromHours(1),
                FirstAfter = TimeSpan.Zero,
                Clock = node.Clock,
            }
        );
        if (contents.Stores.Others.Count == 0)
            return;
        context.Run(
            new("file-census", "Objects that the database does not know are not found", every, TakeCensusAsync)
            {
                IsHere = TakesCensus,
                StepMax = TimeSpan.FromHours(1),
                FirstAfter = TimeSpan.FromSeconds(1),
                Clock = node.Clock,
            }
        );
    }

    private bool TakesCensus() => node.IsSelf(TaskPlacement.OldestWith(node, TaskPlacement.Capability));

    private async Task<NextStep> WatchAsync(CancellationToken stop)
    {
        if (contents.Stores.Others.Count > 0)
            await contents.Owners.ClaimAsync().ConfigureAwait(false);
        if (
            _ofUse.Length > 0
            || contents.Stores.WasAskedForUnknown
            || _countedAt is not { } countedAt
            || node.Clock.GetElapsedTime(countedAt) >= s_countEvery
        )
        {
            await CountAsync().ConfigureAwait(false);
        }

        await Task.WhenAll(contents.Stores.Others.Select(ProbeAsync)).ConfigureAwait(false);
        await contents.Lost.CheckAsync(contents, node.Clock, stop).ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }

    private async Task ProbeAsync(GuardedFileStore store)
    {
        await store.ProbeAsync().ConfigureAwait(false);
        await contents.Places.RecordAsync(store.Name).ConfigureAwait(false);
    }

    private async Task CountAsync()
    {
        contents.Stores.WasAskedForUnknown = false;
        var use = await new FileInventory(contents).UseAsync().ConfigureAwait(false);
        _ofUse =
        [
            .. use.Select(store => contents.Stores.FaultOf(store.Store))
                .Append(FileInventory.BorrowedWarning(use))
                .OfType<string>(),
        ];
        _countedAt = node.Clock.GetTimestamp();
    }

    /// <summary>A store that fails has a warning of its own, and is counted when it is back.</summary>
    private async Task<NextStep> TakeCensusAsync(CancellationToken stop)
    {
        var usable = contents.Stores.Others.Where(store => store.IsUsable);
        _census = await Task.WhenAll(usable.Select(store => contents.Strays.WarningAsync(store, stop)))
            .ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }
}
