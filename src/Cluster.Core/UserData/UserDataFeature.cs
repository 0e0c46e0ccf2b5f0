using System.Runtime.ExceptionServices;
using ActorCluster.Background;
using ActorCluster.Commands;
using ActorCluster.Diagnosis;
using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.UserData;

/// <summary>
/// Carries out the stored erasure requests, one at a time. They run on the oldest member that hosts both chat rooms and
/// conferences or, if there is none, on the oldest that hosts either.
/// </summary>
/// <remarks>
/// An erasure has two phases. The first removes the user's content. The second removes the user id's memberships and
/// rights, and needs a command that older releases do not know, so it waits for the end of a rolling update.
/// </remarks>
internal sealed class UserDataFeature(
    NodeState node,
    ChatHost host,
    RoomJournal journal,
    JournalStore writer,
    IReadOnlyList<RoomKindFeature> kinds,
    EntityKindsFeature entities
) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("erasures", 1, store => new ErasureTable(store).Statements),
        new("erased", 1, store => new ErasureTable(store).CompletionStatements),
        new("account-events", 1, AccountEventTable.Statements),
        new("user-spans", 1, UserSpans.Statements),
        new("push", 1, PushTables.Statements),
        new("reports", 1, ReportTables.Statements),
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
        TaskNames.UserIndex,
        "Exports and erasures of users read more of the history",
        TimeSpan.FromSeconds(10)
    );

    /// <summary>
    /// The erasures whose first phase this node has completed, and that wait for the end of a rolling update.
    /// </summary>
    private readonly HashSet<(string User, DateTimeOffset At)> _waiting = [];
    private volatile string? _waitingWarning;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IEnumerable<Finding?> Warnings =>
        _waitingWarning is { } warning && RunsErasuresHere() ? [Finding.Warning(Codes.ErasureWaits, warning)] : [];

    public override void Configure(NodeContext context)
    {
        // A kind of room has a plan only if this node is configured to host it.
        if (kinds.Any(kind => kind.Plan is not null))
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
            new(TaskNames.Erasure, "A user's erasure is delayed", s_pollInterval, stop => EraseAllAsync(context, stop))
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
        var outdatedNode = node.MemberWithout(EraseCodec.Capability);
        if (outdatedNode is null)
            _waiting.Clear();
        ExceptionDispatchInfo? failure = null;
        foreach (var erasure in incomplete)
        {
            try
            {
                await EraseAsync(erasure, context, allNodesSupportSecondPhase: outdatedNode is null, stop)
                    .ConfigureAwait(false);

                // An incomplete erasure whose content is already erased was left by release 0.2.1, which did not remove
                // rights. Finish only one of those in each step, so that a backlog of them does not delay new requests.
                if (erasure.IsContentErased)
                    break;
            }
            catch (Exception cause) when (!stop.IsCancellationRequested && !StoreErrors.IsOutage(cause))
            {
                failure ??= ExceptionDispatchInfo.Capture(cause);
            }
        }

        _waitingWarning =
            outdatedNode is null || incomplete.Count == 0
                ? null
                : $"A user's erasure is delayed: node {outdatedNode} runs an older release. "
                    + "It will be completed once all nodes are upgraded.";
        failure?.Throw();
        return NextStep.AfterPeriod;
    }

    private async Task EraseAsync(
        UserErasure erasure,
        NodeContext context,
        bool allNodesSupportSecondPhase,
        CancellationToken stop
    )
    {
        var key = (erasure.User, erasure.RequestedAt);
        var eraser = new Eraser(
            erasure,
            host,
            journal,
            writer.DisposeWith(context.System),
            new NodeCaches(node, context.System),
            new EntityEraser(entities, erasure.User)
        );
        if (erasure.IsContentErased)
        {
            if (allNodesSupportSecondPhase)
                await eraser.RemoveRightsOfLegacyErasureAsync(stop).ConfigureAwait(false);
        }
        else if (!_waiting.Contains(key))
        {
            var notErased = await eraser.EraseContentAsync(node.AdminConnection, stop).ConfigureAwait(false);
            if (allNodesSupportSecondPhase)
                await eraser.RemoveRightsAsync(notErased, stop).ConfigureAwait(false);
            else
                _waiting.Add(key);
        }
    }
}
