using ActorCluster.ChatRooms;
using ActorCluster.Commands;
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
    public static readonly IReadOnlyList<Migration> Tables = [new("erasures", 1, store => new ErasureTable(store).Statements)];

    private const string Erases = "actorcluster:erasure";
    private const string ErasesAll = "actorcluster:erasure-all";
    private static readonly TimeSpan s_lookEvery = TimeSpan.FromSeconds(1);

    private volatile string? _obstacle;

    public override IReadOnlyList<Migration> Migrations => Tables;

    public override IEnumerable<string?> Warnings => [_obstacle];

    public override void Configure(NodeContext context)
    {
        if (kinds.Any(kind => kind.Plan is not null)) node.Capabilities.Add(Erases);
        if (kinds.All(kind => kind.Plan is not null)) node.Capabilities.Add(ErasesAll);
    }

    public override void Serve(NodeContext context, NodeLife life)
    {
        if (node.Capabilities.Contains(Erases)) context.WhileServing.Start(stop => RunAsync(context, stop), context.Log);
    }

    private string? Chosen =>
        (node.Roster.In.FirstOrDefault(member => member.Has(ErasesAll)) ?? node.Roster.In.FirstOrDefault(member => member.Has(Erases)))?.Name;

    private async Task RunAsync(NodeContext context, CancellationToken stop)
    {
        while (true)
        {
            await Task.Delay(s_lookEvery, node.Clock, stop).ConfigureAwait(false);
            if (journal.IsAway() || Chosen != node.Name) continue;
            try
            {
                // The node must be able to stop while the database does not answer.
                await EraseAllAsync(context, stop).WaitAsync(stop).ConfigureAwait(false);
                _obstacle = null;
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

    private async Task EraseAllAsync(NodeContext context, CancellationToken stop)
    {
        foreach (var erasure in await node.AdminLine.ReadAsync(new ErasureTable(node.Store).OpenAsync).ConfigureAwait(false))
            await new Eraser(erasure, host, journal, writer.EndingWith(context.System)).RunAsync(node.AdminLine, stop).ConfigureAwait(false);
    }
}
