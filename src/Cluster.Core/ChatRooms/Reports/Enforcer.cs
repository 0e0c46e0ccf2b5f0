using System.Runtime.CompilerServices;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Storage;
using ActorCluster.UserData;

namespace ActorCluster.Reports;

/// <summary>Carries out decisions. Every step is idempotent, so any node can begin one again. Thread-safe.</summary>
internal sealed class Enforcer(IChatHost host, RoomJournal journal, ReportStore store)
{
    /// <summary>How many messages of one room are deleted at once, so that they share a commit.</summary>
    private const int DeletionsAtOnce = 32;

    private readonly StoreReader _reader = new(journal.Store, connectionsMax: 1);
    private readonly BulkCommands _rooms = new(host);

    /// <summary>Returns the rooms in which a removal finds something, and the position that precedes that.</summary>
    public async Task<(HashSet<string> Rooms, long After)> FindRoomsAsync(string user, ReportDecision removal)
    {
        HashSet<string> rooms = [];
        long? first = null;
        await foreach (var rows in RemovalsAsync(user, removal, after: 0, CancellationToken.None).ConfigureAwait(false))
        {
            first = rows.Select(row => (long?)row.Position).Append(first).Min();
            rooms.UnionWith(rows.Select(row => row.Room));
        }

        return (rooms, (first ?? 1) - 1);
    }

    /// <exception cref="ChatRoomException">A room did not reply.</exception>
    public async Task CarryOutAsync(Report report, DecisionWork work, CancellationToken stop)
    {
        var decision = report.Decision!;

        // The bans come first, so that the user adds nothing behind the removal. No event names the moderator.
        var ban = new ManageCommand("", RoomAct.Ban, report.User) { IsAdmin = true };
        await BulkCommands
            .InParallelAsync(work.Bans, room => _rooms.TrySendAsync(room, ban, stop), stop)
            .ConfigureAwait(false);
        if (decision.Deletes && report.Item is { } message)
            await SendAsync(report.Room, [ErasureRules.Deletion(message.Seq)]).ConfigureAwait(false);
        if (decision.Removes)
        {
            await foreach (var rows in RemovalsAsync(report.User, decision, work.After, stop).ConfigureAwait(false))
                await BulkCommands
                    .InParallelAsync(
                        rows.Where(row => work.Rooms.Contains(row.Room)).GroupBy(row => row.Room, row => row.Command),
                        room => SendAsync(room.Key, room),
                        stop
                    )
                    .ConfigureAwait(false);
        }

        await store.FinishAsync(report.Id).ConfigureAwait(false);

        async Task SendAsync(string room, IEnumerable<RoomCommand> commands)
        {
            foreach (var some in commands.Chunk(DeletionsAtOnce))
                await Task.WhenAll(some.Select(command => _rooms.TrySendAsync(room, command, stop)))
                    .ConfigureAwait(false);
        }
    }

    /// <summary>Returns the commands that undo what a user has added. An imported reaction is part of its message.</summary>
    private static IEnumerable<RoomCommand> RemovalOf(UserRow row, string user) =>
        row.Stored switch
        {
            { Event: ReactedEvent { IsOff: false } added } =>
            [
                ErasureRules.Withdrawal(user, added.MessageSeq, added.Emoji),
            ],
            { Import: null } when row.Stored.Event.User != user => [],
            _ => ErasureRules.CommandsFor(row, user),
        };

    private async IAsyncEnumerable<List<Found>> RemovalsAsync(
        string user,
        ReportDecision removal,
        long after,
        [EnumeratorCancellation] CancellationToken stop
    )
    {
        var formerIds = await new FormerIds(journal.Store, _reader).OfAsync(user).ConfigureAwait(false);
        foreach (var id in formerIds.Prepend(user))
        {
            await foreach (var batch in RemovalsOfIdAsync(id, removal, after, stop).ConfigureAwait(false))
                yield return batch;
        }
    }

    /// <summary>Yields what to remove in batches that are large enough to give each room several.</summary>
    private async IAsyncEnumerable<List<Found>> RemovalsOfIdAsync(
        string user,
        ReportDecision removal,
        long after,
        [EnumeratorCancellation] CancellationToken stop
    )
    {
        const int BatchMin = 10_000;
        var rows = new UserRows(journal.Store, _reader, user);
        var since = removal.Since?.ToUnixTimeMilliseconds() ?? 0;
        var until = removal.Until?.ToUnixTimeMilliseconds() ?? long.MaxValue;
        List<Found> batch = [];
        while (await rows.NextAsync(after, journal.OldestTicks()).ConfigureAwait(false) is var (found, reached))
        {
            stop.ThrowIfCancellationRequested();
            after = reached;
            batch.AddRange(
                from row in found
                where row.Stored.AtUnixMs >= since && row.Stored.AtUnixMs <= until && ChatRoomRegion.Has(row.Room)
                from command in RemovalOf(row, user)
                select new Found(row.Position, row.Room, command)
            );
            if (batch.Count < BatchMin)
                continue;
            yield return batch;
            batch = [];
        }

        yield return batch;
    }

    private sealed record Found(long Position, string Room, RoomCommand Command);
}
