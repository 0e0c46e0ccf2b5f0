using ActorCluster.Rooms;

namespace ActorCluster.Search;

/// <summary>Searches without the index, by reading rooms' events. Thread-safe.</summary>
internal sealed class RoomScan(MessageRows rows, RoomJournal journal)
{
    /// <summary>The rooms of a user that are searched; those come first in which something happened last.</summary>
    private const int RoomsMax = 100;

    /// <summary>The events that are read in each of those, and in one statement.</summary>
    private const int Events = 1_000;

    /// <summary>Reads one room backwards, about <paramref name="eventsMax"/> events at most.</summary>
    public async Task<MessagePage> InRoomAsync(
        string room,
        MessageQuery query,
        long before,
        long from,
        int limit,
        int eventsMax
    )
    {
        var id = RoomJournal.IdOf(room);
        var page = new PageCollector(query, new() { [id] = from }, limit, int.MaxValue) { IsOfOneRoom = true };
        for (var left = eventsMax; left > 0 && before > from; left -= Events, before -= Events)
        {
            if (
                !await ReadAsync(id, Math.Max(from, before - Events), before, long.MaxValue, page).ConfigureAwait(false)
            )
                return page.Page;
        }

        return page.Page with
        {
            Before = before > from ? before : 0,
        };
    }

    /// <summary>Reads the newest events of a user's most active rooms.</summary>
    public async Task<MessagePage> InRoomsOfAsync(
        string user,
        Dictionary<string, long> readable,
        MessageQuery query,
        long beforePosition,
        int limit
    )
    {
        var own = (await journal.Lists.OfAsync(user, withHidden: true).ConfigureAwait(false)).FindAll(room =>
            RoomAccess.Of(room).IsMember && readable.ContainsKey(RoomJournal.IdOf(room.Room))
        );
        List<SearchHit> found = [];
        foreach (var room in own.Take(RoomsMax))
        {
            var (id, access) = (RoomJournal.IdOf(room.Room), RoomAccess.Of(room));
            var page = new PageCollector(query, new() { [id] = access.From }, limit, int.MaxValue);
            await ReadAsync(id, access.Head + 1 - Events, access.Head + 1, beforePosition, page).ConfigureAwait(false);
            found = [.. found.Concat(page.Page.Found).OrderByDescending(hit => hit.Cursor).Take(limit)];
        }

        return new MessagePage(found, found.Count == limit ? found[^1].Cursor : 0)
        {
            IsPartial = own.Count > RoomsMax || own.Exists(room => room.Head - RoomAccess.Of(room).From >= Events),
        };
    }

    /// <summary>The sum keeps the database from choosing the index on positions.</summary>
    private Task<bool> ReadAsync(string id, long from, long before, long beforePosition, PageCollector page) =>
        rows.VisitAsync(
            """
            persistence_id = @id AND sequence_number >= @from AND sequence_number < @before AND ordering + 0 < @position AND created >= @oldest
            ORDER BY sequence_number DESC
            """,
            [
                ("id", id),
                ("from", from),
                ("before", before),
                ("position", beforePosition),
                ("oldest", journal.OldestTicks()),
            ],
            page.Take
        );
}
