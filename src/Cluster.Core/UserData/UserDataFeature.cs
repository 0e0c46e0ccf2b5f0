using System.Runtime.ExceptionServices;
using ActorCluster.Background;
using ActorCluster.Commands;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using ActorCluster.Users;

namespace ActorCluster.UserData;

/// <summary>Carries out the stored erasures, one after the other, on the oldest member that has chat rooms and conferences, or else either.</summary>
internal sealed class UserDataFeature(
    NodeState node,
    ChatHost host,
    RoomJournal journal,
    JournalStore writer,
    IReadOnlyList<RoomKindFeature> kinds
) : NodeFeature
{
    public static readonly IReadOnlyList<Migration> Tables =
    [
        new("erasures", 1, store => new ErasureTable(store).Statements),
        new("erased", 1, store => new ErasureTable(store).ForCompletions),
    ];

    private const string Erases = "actorcluster:erasure";
    private const string ErasesAll = "actorcluster:erasure-all";
    private static readonly TimeSpan s_lookEvery = TimeSpan.FromSeconds(1);

    /// <summary>Erasures whose first part this node has done, and that wait for the end of a rolling update.</summary>
    private readonly HashSet<(string User, DateTimeOffset At)> _waiting = [];
    private volatile string? _obstacle;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IEnumerable<string?> Warnings => _obstacle is { } obstacle && IsHere() ? [obstacle] : [];

    public override void Configure(NodeContext context)
    {
        if (kinds.Any(kind => kind.Plan is not null))
            node.Capabilities.Add(Erases);
        if (kinds.All(kind => kind.Plan is not null))
            node.Capabilities.Add(ErasesAll);
    }

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        NodeCaches.Serve(context.System, host);
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (!node.Capabilities.Contains(Erases))
            return;
        context.Run(
            new("erasure", "The erasure of a user waits", s_lookEvery, stop => EraseAllAsync(context, stop))
            {
                IsHere = IsHere,
                StepMax = TimeSpan.FromHours(1),
                IsPaused = () => journal.IsAway(),
                Clock = node.Clock,
            }
        );
    }

    private bool IsHere() =>
        node.IsSelf(TaskPlacement.OldestWith(node, ErasesAll) ?? TaskPlacement.OldestWith(node, Erases));

    /// <summary>An erasure that fails holds up no other. Its error is thrown once the others have had their turn.</summary>
    private async Task<NextStep> EraseAllAsync(NodeContext context, CancellationToken stop)
    {
        var open = await node.AdminLine.ReadAsync(new ErasureTable(node.Store).OpenAsync).ConfigureAwait(false);
        var older = node.MemberWithout(EraseCodec.Capability);
        if (older is null)
            _waiting.Clear();
        ExceptionDispatchInfo? failure = null;
        foreach (var erasure in open)
        {
            try
            {
                await EraseAsync(erasure, context, allCanFinish: older is null, stop).ConfigureAwait(false);

                // One old request at a time, so that a new one does not wait for a thousand of them.
                if (erasure.IsContentErased)
                    break;
            }
            catch (Exception cause) when (!stop.IsCancellationRequested && !StoreErrors.IsOutage(cause))
            {
                failure ??= ExceptionDispatchInfo.Capture(cause);
            }
        }

        _obstacle =
            older is null || open.Count == 0
                ? null
                : $"The erasure of a user waits: node {older} runs an older release. It is completed once all nodes are updated.";
        failure?.Throw();
        return NextStep.AfterPeriod;
    }

    private async Task EraseAsync(UserErasure erasure, NodeContext context, bool allCanFinish, CancellationToken stop)
    {
        var key = (erasure.User, erasure.RequestedAt);
        var eraser = new Eraser(
            erasure,
            host,
            journal,
            writer.EndingWith(context.System),
            new NodeCaches(node, context.System)
        );
        if (erasure.IsContentErased)
        {
            if (allCanFinish)
                await eraser.CompleteAsync(stop).ConfigureAwait(false);
        }
        else if (!_waiting.Contains(key))
        {
            var remains = await eraser.EraseContentAsync(node.AdminLine, stop).ConfigureAwait(false);
            if (allCanFinish)
                await eraser.FinishAsync(remains, stop).ConfigureAwait(false);
            else
                _waiting.Add(key);
        }
    }
}
