using System.Runtime.ExceptionServices;
using ActorCluster.Background;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.UserData;
using ActorCluster.Users;

[assembly: Module<UserDataFeature>]

namespace ActorCluster.UserData;

/// <summary>
/// Carries out the stored erasure requests, one at a time. They run on the oldest member that hosts both chat rooms and
/// conferences or, if there is none, on the oldest that hosts either.
/// </summary>
/// <remarks>
/// An erasure has two phases. The first removes the user's content. The second removes the user id's memberships and
/// rights.
/// </remarks>
internal sealed class UserDataFeature(
    NodeState node,
    ChatHost host,
    RoomJournal journal,
    JournalStore writer,
    RoomKinds kinds,
    EntityKindsFeature entities
) : NodeFeature, IUserRows, IModule
{
    /// <summary>Erases users' data.</summary>
    /// <value>One node</value>
    public const string ErasureTask = "erasure";

    /// <summary>Records which parts of the history concern each user, for exports and erasures.</summary>
    /// <value>One node</value>
    public const string UserIndexTask = "user-index";

    public static IReadOnlyList<Migration> Tables { get; } =
    [
        new("erasures", 1, store => new ErasureTable(store).Statements),
        new("erased", 1, store => new ErasureTable(store).CompletionStatements),
        new("account-events", 1, AccountEventTable.Statements),
        new("user-spans", 1, UserSpans.Statements),
        new("push", 1, PushTables.Statements),
        new("claims", 1, ClaimTable.Statements),
        new("former-ids", 1, FormerIds.Statements),
    ];

    /// <summary>The capability of nodes that host at least one kind of room.</summary>
    private const string ErasureCapability = "actorcluster:erasure";

    /// <summary>The capability of nodes that host all kinds of rooms.</summary>
    private const string FullErasureCapability = "actorcluster:erasure-all";

    /// <summary>
    /// The capability of nodes with entities that users own. One of them erases if no node has rooms.
    /// </summary>
    private const string EntityErasureCapability = "actorcluster:erasure-entities";

    private static readonly TimeSpan s_pollInterval = TimeSpan.FromSeconds(1);

    private static readonly FollowerTask s_spans = new(
        UserIndexTask,
        "Exports and erasures of users read more of the history",
        TimeSpan.FromSeconds(10)
    );

    public IEnumerable<StoreStatement> Forget(string user) =>
        new[] { ClaimTable.Name, PushTables.Devices, PushTables.Waiting }.Select(table =>
            IUserRows.Delete(node.Store, table, user)
        );

    public override void Configure(NodeContext context)
    {
        // A kind of room has a plan only if this node is configured to host it.
        if (kinds.IsAnyEnabled)
            node.Capabilities.UnionWith([ErasureCapability, s_spans.Capability]);
        if (kinds.All(kind => kind.Plan is not null))
            node.Capabilities.Add(FullErasureCapability);
        if (entities.Kinds.Any(kind => kind.HasOwners))
            node.Capabilities.Add(EntityErasureCapability);
    }

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        NodeCaches.Serve(context.System, host);
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (!node.Capabilities.Overlaps([ErasureCapability, EntityErasureCapability]))
            return;
        if (node.Capabilities.Contains(s_spans.Capability))
        {
            var spans = new UserSpanWriter(journal.Store, work => writer.DisposeWith(context.System).WriteAsync(work));
            context.Run(s_spans.Of(spans, node, journal));
        }

        context.Run(
            new(ErasureTask, "A user's erasure is delayed", s_pollInterval, stop => EraseAllAsync(context, stop))
            {
                ShouldRunHere = RunsErasuresHere,
                StepMax = TimeSpan.FromHours(1),
                IsPaused = () => journal.IsUnavailable(),
                Clock = node.Clock,
            }
        );
    }

    private bool RunsErasuresHere() =>
        node.IsSelf(
            TaskPlacement.OldestWith(node, FullErasureCapability)
                ?? TaskPlacement.OldestWith(node, ErasureCapability)
                ?? TaskPlacement.OldestWith(node, EntityErasureCapability)
        );

    /// <summary>
    /// Runs the incomplete erasures. A failing erasure does not block the others; its error is thrown after they have
    /// run.
    /// </summary>
    private async Task<NextStep> EraseAllAsync(NodeContext context, CancellationToken stop)
    {
        var incomplete = await node
            .AdminConnection.ReadAsync(new ErasureTable(node.Store).ReadIncompleteAsync)
            .ConfigureAwait(false);
        ExceptionDispatchInfo? failure = null;
        foreach (var erasure in incomplete)
        {
            try
            {
                await EraseAsync(erasure, context, stop).ConfigureAwait(false);

                // An upgrade may bring many erasures whose rights remain. Finish only one of those in each step, so
                // that they do not delay new requests.
                if (erasure.IsContentErased)
                    break;
            }
            catch (Exception cause) when (!stop.IsCancellationRequested && !StoreErrors.IsOutage(cause))
            {
                failure ??= ExceptionDispatchInfo.Capture(cause);
            }
        }

        failure?.Throw();
        return NextStep.AfterPeriod;
    }

    private async Task EraseAsync(UserErasure erasure, NodeContext context, CancellationToken stop)
    {
        var eraser = new Eraser(
            erasure,
            host,
            journal,
            writer.DisposeWith(context.System),
            new NodeCaches(node, context.System),
            new EntityEraser(entities, erasure.User),
            [.. context.Features.OfType<IUserRows>()]
        );
        if (erasure.IsContentErased)
        {
            await eraser.RemoveRemainingRightsAsync(stop).ConfigureAwait(false);
            return;
        }

        await EraseFormerIdsAsync(erasure.User, context, stop).ConfigureAwait(false);
        var notErased = await eraser.EraseContentAsync(node.AdminConnection, stop).ConfigureAwait(false);
        await eraser.RemoveRightsAsync(notErased, stop).ConfigureAwait(false);
    }

    /// <summary>Each gets a request of its own, so that it is finished after a failure too.</summary>
    private async Task EraseFormerIdsAsync(string user, NodeContext context, CancellationToken stop)
    {
        var table = new ErasureTable(node.Store);
        var formerIds = new FormerIds(node.Store, new(node.Store, connectionsMax: 1));
        foreach (var former in await formerIds.OfAsync(user).ConfigureAwait(false))
        {
            var erasure = await node
                .AdminConnection.TransactAsync(async db =>
                {
                    await table.RequestAsync(db, former).ConfigureAwait(false);
                    await db.RunAllAsync([FormerIds.Remove(node.Store, former, user)]).ConfigureAwait(false);
                    return await table.FindAsync(db, former).ConfigureAwait(false);
                })
                .ConfigureAwait(false);
            await EraseAsync(erasure!, context, stop).ConfigureAwait(false);
        }
    }
}
