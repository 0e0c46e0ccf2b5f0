using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>Carries out the stored erasures, one after the other, on the oldest member that has chat rooms and conferences, or else either.</summary>
internal sealed class UserDataFeature(NodeState node, ChatHost host, RoomJournal journal, JournalStore writer, IReadOnlyList<RoomKindFeature> kinds)
    : NodeFeature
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

    public override IEnumerable<string?> Warnings => [_obstacle];

    public override void Configure(NodeContext context)
    {
        if (kinds.Any(kind => kind.Plan is not null)) node.Capabilities.Add(Erases);
        if (kinds.All(kind => kind.Plan is not null)) node.Capabilities.Add(ErasesAll);
    }

    public override Task BeforeJoiningAsync(NodeContext context)
    {
        NodeCaches.Serve(context.System, host);
        return Task.CompletedTask;
    }

    public override void Serve(NodeContext context, MembershipAgent membership)
    {
        if (node.Capabilities.Contains(Erases)) context.WhileServing.Start(stop => RunAsync(context, stop), context.Log);
    }

    private string? Chosen =>
        (node.Snapshot.Members.FirstOrDefault(member => member.Has(ErasesAll)) ?? node.Snapshot.Members.FirstOrDefault(member => member.Has(Erases)))?.Name;

    private async Task RunAsync(NodeContext context, CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(s_lookEvery, node.Clock, stop).ConfigureAwait(false);
            if (Chosen != node.Name) _obstacle = null;
            if (journal.IsAway() || Chosen != node.Name) continue;
            try
            {
                // The node must be able to stop while the database does not answer.
                _obstacle = await EraseAllAsync(context, stop).WaitAsync(stop).ConfigureAwait(false);
            }
            catch (Exception cause) when (cause is ChatRoomException or HostException or InvalidDataException)
            {
                _obstacle = $"The erasure of a user waits: {cause.Message}";
            }
            catch (Exception cause) when (cause is StoreUnavailableException || StoreErrors.IsOfTheStore(cause))
            {
                // The node reports that the database fails.
            }
        }
    }

    /// <returns>Why some are not complete; null if all are.</returns>
    private async Task<string?> EraseAllAsync(NodeContext context, CancellationToken stop)
    {
        var open = await node.AdminLine.ReadAsync(new ErasureTable(node.Store).OpenAsync).ConfigureAwait(false);
        var older = node.MemberWithout(EraseCodec.Capability);
        if (older is null) _waiting.Clear();
        foreach (var erasure in open)
        {
            var key = (erasure.User, erasure.RequestedAt);
            var eraser = new Eraser(erasure, host, journal, writer.EndingWith(context.System), new NodeCaches(node, context.System));
            if (erasure.IsContentErased)
            {
                // One at a time, so that a new request does not wait for a thousand old ones.
                if (older is null) await eraser.CompleteAsync(stop).ConfigureAwait(false);
                break;
            }

            if (_waiting.Contains(key)) continue;
            var remains = await eraser.EraseContentAsync(node.AdminLine, stop).ConfigureAwait(false);
            if (older is null) await eraser.FinishAsync(remains, stop).ConfigureAwait(false);
            else _waiting.Add(key);
        }

        return older is null || open.Count == 0 ? null
            : $"The erasure of a user waits: node {older} runs an older release. It is completed once all nodes are updated.";
    }
}
