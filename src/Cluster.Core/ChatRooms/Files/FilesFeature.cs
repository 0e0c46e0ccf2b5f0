using ActorCluster.Background;
using ActorCluster.Diagnosis;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<FilesFeature>]

namespace ActorCluster.Files;

/// <summary>
/// Configures a node's file stores and monitors them. A failing store only causes a warning, and the chat continues
/// without files.
/// </summary>
internal sealed class FilesFeature(NodeState node, FileContents contents, ClusterOptions options) : NodeFeature, IModule
{
    /// <summary>Checks every 30 s that the file stores respond, and whether a lost file has reappeared.</summary>
    /// <value>Each node</value>
    public const string FileStoresTask = "file-stores";

    /// <summary>
    /// Searches the file stores for objects that the database does not know, once a day. It runs only if a file store
    /// outside the database is configured.
    /// </summary>
    /// <value>One node</value>
    public const string FileCensusTask = "file-census";

    /// <summary>The capability of nodes that can search the file stores for stray objects.</summary>
    private const string Capability = "actorcluster:tasks";

    private static readonly TimeSpan s_usageCheckInterval = TimeSpan.FromHours(1);

    private volatile string?[] _strayWarnings = [];
    private volatile Finding[] _usageWarnings = [];
    private long? _usageCheckedAt;

    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("files", 1, FileTables.Statements),
        new("files", 2, FileTables.StatementsForStores),
        new("files", 3, FileTables.StatementsForHashes),
        new("files", 4, FileTables.StatementsForGivenUp),
    ];

    public static IReadOnlyList<(string Name, Type Type)> Sections => [("Files", typeof(FileStoreOptions))];

    public static IEnumerable<string> Validate(ClusterOptions options) => options.Files.Validate();

    public override IEnumerable<Finding?> Warnings =>
        [
            .. contents.Stores.External.Select(store =>
                Finding.Warning(Codes.FileStoreFails, store.Warning, store.Name)
            ),
            Finding.Warning(Codes.FilesLost, contents.Lost.Warning),
            .. _usageWarnings,
            .. Finding.Warnings(Codes.FilesUnknown, SearchesForStrays() ? _strayWarnings : []),
        ];

    public override void Configure(NodeContext context)
    {
        contents.Stores.Configure(
            options.Files,
            context.Services.GetService<S3Support>(),
            context.Services.GetServices<IFileStore>()
        );
        foreach (var store in contents.Stores.External)
        {
            store.MayWriteMarker = true;
            store.MinWarningDuration = 3 * node.Times.DiagnosticsInterval;
        }

        contents.Owners.Secrets = options.Secrets;
        contents.Owners.IsNode = true;
        node.Capabilities.Add(Capability);
    }

    public override void Joining(NodeContext context, MembershipAgent membership) =>
        membership.StoreLostCommits += contents.Strays.ClearCache;

    /// <summary>
    /// Records this cluster as an owner of objects (see <see cref="FileOwners"/>) before the node becomes ready. The
    /// record includes a fingerprint of the cluster's secret. If the CLI is run without that secret, it uses the
    /// fingerprint that a node recorded last to recognize this cluster's objects.
    /// </summary>
    /// <remarks>
    /// A failure must not keep the chat from starting. <see cref="WatchAsync"/> retries the claim and reports failures.
    /// </remarks>
    public override async Task RegionsStartedAsync(NodeContext context, MembershipAgent membership)
    {
        await CheckAdoptionAsync().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (contents.Stores.External.Count > 0)
            await ((Task)contents.Owners.ClaimAsync()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        var interval = node.Times.FileStoreInterval;
        context.Run(
            new(FileStoresTask, "The health of the file stores is not checked", interval, WatchAsync)
            {
                StepMax = TimeSpan.FromHours(1),
                FirstAfter = TimeSpan.Zero,
                Clock = node.Clock,
            }
        );
        if (contents.Stores.External.Count == 0)
            return;
        context.Run(
            new(FileCensusTask, "The file stores are not searched for unknown objects", interval, FindStraysAsync)
            {
                ShouldRunHere = SearchesForStrays,
                StepMax = TimeSpan.FromHours(1),
                FirstAfter = TimeSpan.FromSeconds(1),
                Clock = node.Clock,
            }
        );
    }

    /// <summary>
    /// Returns whether this is the node that searches the file stores for objects which the database does not know; see
    /// <see cref="StrayObjects"/>.
    /// </summary>
    private bool SearchesForStrays() => node.IsSelf(TaskPlacement.OldestWith(node, Capability));

    private async Task<NextStep> WatchAsync(CancellationToken stop)
    {
        if (node.Store.IsPostgres)
            await FollowDatabaseAsync().ConfigureAwait(false);
        await CheckAdoptionAsync().ConfigureAwait(false);
        if (contents.Stores.External.Count > 0)
            await contents.Owners.ClaimAsync().ConfigureAwait(false);
        if (
            _usageWarnings.Length > 0
            || contents.Stores.WasAskedForUnknown
            || _usageCheckedAt is not { } checkedAt
            || node.Clock.GetElapsedTime(checkedAt) >= s_usageCheckInterval
        )
        {
            await CheckUsageAsync().ConfigureAwait(false);
        }

        await Task.WhenAll(contents.Stores.External.Select(ProbeAsync)).ConfigureAwait(false);
        await contents.Lost.CheckAsync(contents, node.Clock, stop).ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }

    /// <summary>
    /// If the database has moved or was upgraded, puts this node into the state that a restart would give it.
    /// </summary>
    private async Task FollowDatabaseAsync()
    {
        var identity = await contents.Owners.RefreshOriginAsync().ConfigureAwait(false);
        if (node.Origin is not { } before || before.CurrentIdentity == identity)
            return;
        var moved = node.Origin = new(identity, before.CurrentIdentity);
        node.Events.Enqueue(db => moved.WriteAsync(db, node.Store));
        _usageCheckedAt = null;
        contents.Strays.ClearCache();
    }

    /// <summary>Ends the warning that the database has moved, once <c>files adopt</c> has confirmed the move.</summary>
    private async Task CheckAdoptionAsync()
    {
        if (node.Origin is { HasMoved: true } origin && await contents.Owners.HasAdoptedAsync().ConfigureAwait(false))
            node.Origin = origin with { RecordedIdentity = origin.CurrentIdentity };
    }

    private async Task ProbeAsync(GuardedFileStore store)
    {
        await store.ProbeAsync().ConfigureAwait(false);
        await contents.Locations.RecordAsync(store.Name).ConfigureAwait(false);
    }

    /// <summary>Refreshes the warnings about stores that are not configured and files of another cluster.</summary>
    private async Task CheckUsageAsync()
    {
        contents.Stores.WasAskedForUnknown = false;
        var usage = await new FileInventory(contents).ReadUsageAsync().ConfigureAwait(false);
        _usageWarnings =
        [
            .. usage
                .Select(store =>
                    Finding.Warning(Codes.FileStoreFails, contents.Stores.DescribeIfMissing(store.Store), store.Store)
                )
                .Append(Finding.Warning(Codes.FilesBorrowed, FileInventory.BorrowedWarning(usage)))
                .OfType<Finding>(),
        ];
        _usageCheckedAt = node.Clock.GetTimestamp();
    }

    /// <summary>
    /// Looks for objects that the database does not know. A failing store has its own warning, and is searched once it
    /// has recovered.
    /// </summary>
    private async Task<NextStep> FindStraysAsync(CancellationToken stop)
    {
        var usable = contents.Stores.External.Where(store => store.IsUsable);
        _strayWarnings = await Task.WhenAll(usable.Select(store => contents.Strays.WarningAsync(store, stop)))
            .ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }
}
