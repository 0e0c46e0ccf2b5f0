using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Microsoft.Extensions.DependencyInjection;

[assembly: Module<RoomsFeature>]

namespace ActorCluster.ChatRooms;

/// <summary>
/// The node feature for the tables that all kinds of room share. It also runs the retention and the cleanup of files.
/// </summary>
internal sealed class RoomsFeature(NodeState node, ClusterOptions options, EntityHost entities, JournalStore writer)
    : NodeFeature,
        IUserRows,
        IModule
{
    /// <summary>Removes the contents of deleted files, once an hour, and 5 s after a failed deletion.</summary>
    /// <value>Each node that hosts rooms</value>
    public const string FileCleanupTask = "file-cleanup";

    /// <summary>Removes the messages and files of deleted rooms, every 30 s.</summary>
    /// <value>Each node that hosts rooms</value>
    public const string DeletedRoomsTask = "deleted-rooms";

    /// <summary>Deletes expired events, about once an hour in the whole cluster.</summary>
    /// <value>Each node that hosts rooms</value>
    public const string RetentionTask = "retention";

    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("rooms", 1, RoomSchema.Statements),
        new("rooms", 2, RoomSchema.ForApplications),
        new("rooms", 3, RoomSchema.ForConversations),
        new("rooms", 4, RoomSchema.ForBlockers),
        new("drafts", 1, DraftTable.Statements),
        new("mentions", 1, store => new MentionTables(store).Statements),
        new("unread", 1, store => new UncountedTable(store).Statements),
        new("unread", 2, store => new StreamEnds(store).Statements),
        new("inbox", 1, store => [.. RoomStarts.Statements(store), .. NotifyChoices.Statements(store)]),
        new("inbox", 2, NotifyCommands.Statements),
        new("names", 1, DirectoryNames.Statements),
        new("name-index", 1, DisplayNames.IndexStatements),
        new("user-id-source", 1, UserIdSourceTable.Statements),
        new("threads", 1, store => new ReplyTable(store).Statements),
    ];

    /// <summary>
    /// The delay from a node's start to its first expiry pass, and from a room's snapshot to the deletion of its
    /// events.
    /// </summary>
    private static readonly TimeSpan s_shortDelay = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan s_firstCleanUp = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_purgeEvery = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan s_hourly = TimeSpan.FromHours(1);

    private readonly ClusterRetention _retention = new(
        new(options.Retention.JournalAge, options.Retention.JournalRows),
        () => node.Snapshot,
        node.Clock
    );

    [Shared]
    public RoomJournal Journal =>
        field ??= new(
            node.Store,
            () => _retention.Current,
            node.Clock,
            options.Inbox.ReplyNotices,
            options.Inbox.BlocksHide,
            entities.Setup.Journal
        );

    [Shared]
    public FileContents Files => Journal.Files.Contents;

    [Shared]
    public RoomKinds Kinds { get; } = [];

    public static IReadOnlyList<(string Name, Type Type)> Sections =>
        [("Retention", typeof(RetentionOptions)), ("Inbox", typeof(InboxOptions))];

    public static IReadOnlyList<WireType> WireTypes => RoomWire.Types;

    public static IEnumerable<string> Validate(ClusterOptions options) =>
        [.. options.Inbox.Validate(), .. options.Retention.Validate()];

    public static void AddServices(IServiceCollection services) =>
        services.AddSingleton<IRoomFiles>(provider => provider.GetRequiredService<RoomsFeature>().Journal.Files);

    public override IEnumerable<Finding?> Warnings => [_retention.Check()];

    public override void Configure(NodeContext context)
    {
        if (Kinds.IsAnyEnabled)
            node.Capabilities.Add(_retention.Own.ToCapability());
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (!Kinds.IsAnyEnabled)
            return;
        context.Run(
            new(FileCleanupTask, "Deleted files are not removed", s_hourly, CleanUpFilesAsync)
            {
                ShouldRunHere = () => Journal.Files.NeedsCleanUp || TakesItsShare(),
                IsUrgent = () => Journal.Files.NeedsCleanUp,
                FirstAfter = s_firstCleanUp,
                StepMax = s_hourly,
                RetryMax = TimeSpan.FromSeconds(30),
                Clock = node.Clock,
            }
        );
        var purge = new RoomPurge(writer.DisposeWith(context.System), node.Clock);
        context.Run(
            new(DeletedRoomsTask, "Deleted rooms keep their data", s_purgeEvery, stop => PurgeAsync(purge, stop))
            {
                ShouldRunHere = TakesItsShare,
                IsPaused = () => Journal.IsUnavailable(),
                StepMax = s_hourly,
                Clock = node.Clock,
            }
        );
        if (_retention.Own.Age == TimeSpan.Zero)
            return;
        var expiry = new RoomExpiry(writer.DisposeWith(context.System), s_shortDelay, node.Clock);
        context.Run(
            new(RetentionTask, "Expired messages are not deleted", s_hourly, stop => ExpireAsync(expiry, context, stop))
            {
                ShouldRunHere = TakesItsShare,
                IsPaused = () => Journal.IsUnavailable(),
                FirstAfter = s_shortDelay,
                StepMax = s_hourly,
                Clock = node.Clock,
            }
        );
    }

    public IEnumerable<StoreStatement> Forget(string user) =>
        [
            .. Journal.Mentions.Tables.Forget(user),
            .. new UncountedTable(node.Store).Forget(user),
            Journal.Drafts.Forget(user),
            IUserRows.Delete(node.Store, RoomSchema.DisplayNames, user),
        ];

    public override Task StoppedAsync()
    {
        Journal.Dispose();
        return Task.CompletedTask;
    }

    /// <summary>
    /// Applies <c>Retention:JournalAge</c> to the kinds of room that this node hosts. Each member waits one hour for
    /// every member of the cluster, so that together they make about one pass an hour.
    /// </summary>
    private async Task<NextStep> ExpireAsync(RoomExpiry expiry, NodeContext context, CancellationToken stop)
    {
        if (_retention.Current.Age is not { Ticks: > 0 } age)
            return NextStep.AfterPeriod;
        var pass = await expiry.PassAsync(age, RulesOf, stop).ConfigureAwait(false);
        if (pass.Rooms > 0)
        {
            context.Log.EventsExpired(pass.Events, pass.Rooms);
            Journal.Files.NeedsCleanUp = true;
        }

        return NextStep.After(pass.IsUnfinished ? s_shortDelay : s_hourly * Math.Max(1, node.Snapshot.Members.Count()));
    }

    private async Task<NextStep> PurgeAsync(RoomPurge purge, CancellationToken stop)
    {
        var hasPurged = await purge.PassAsync(stop).ConfigureAwait(false);
        if (hasPurged)
            Journal.Files.NeedsCleanUp = true;
        return NextStep.SoonIf(hasPurged);
    }

    private async Task<NextStep> CleanUpFilesAsync(CancellationToken stop)
    {
        await Journal.Files.CleanUpAsync(stop).ConfigureAwait(false);
        return NextStep.AfterPeriod;
    }

    /// <summary>
    /// Returns whether this node takes part in the maintenance that all nodes share. It does unless it is draining and
    /// another member can do the work.
    /// </summary>
    private bool TakesItsShare() => TaskPlacement.TakesItsShare(node, Kinds.Select(kind => kind.Plan?.Role));

    private IRoomRules? RulesOf(string key) =>
        Kinds
            .Where(kind => kind.Plan is not null)
            .Select(kind => kind.NewRules(key))
            .FirstOrDefault(rules => rules is not null);
}
