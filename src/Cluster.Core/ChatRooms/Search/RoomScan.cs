using ActorCluster.ChatRooms;

namespace ActorCluster.Search;

/// <summary>Searches without the index, by reading the rooms' events. Thread-safe.</summary>
internal sealed class RoomScan(MessageRows rows, RoomJournal journal)
{
    /// <summary>
    /// The most rooms of a user that are searched. The rooms with the most recent activity are chosen.
    /// </summary>
    private const int MaxRooms = 100;

    /// <summary>
    /// The number of events that one statement reads. A search of all of a user's rooms covers only this many of each
    /// room's newest events.
    /// </summary>
    private const int EventsPerQuery = 1_000;

    /// <summary>Searches one room backwards, and reads at most about <paramref name="maxEvents"/> events.</summary>
    public async Task<MessagePage> InRoomAsync(
        string room,
        MessageQuery query,
        long before,
        long from,
        int limit,
        int maxEvents
    )
    {
        var id = RoomJournal.IdOf(room);
        var page = new PageCollector(query, new() { [id] = from }, limit, int.MaxValue) { IsSingleRoom = true };
        for (var left = maxEvents; left > 0 && before > from; left -= EventsPerQuery, before -= EventsPerQuery)
        {
            var start = Math.Max(from, before - EventsPerQuery);
            if (!await ReadAsync(id, start, before, long.MaxValue, page).ConfigureAwait(false))
                return page.Page;
        }

        return page.Page with
        {
            Before = before > from ? before : 0,
        };
    }

    /// <summary>Searches the newest events of a user's most recently active rooms.</summary>
    public async Task<MessagePage> InRoomsOfAsync(
        string user,
        Dictionary<string, long> readable,
        MessageQuery query,
        long beforePosition,
        int limit
    )
    {
        var memberRooms = (await journal.Lists.ListAsync(user, withHidden: true).ConfigureAwait(false))
            .ConvertAll(room => room.Entry)
            .FindAll(room => RoomAccess.Of(room).IsMember && readable.ContainsKey(RoomJournal.IdOf(room.Room)));
        List<SearchHit> found = [];
        foreach (var room in memberRooms.Take(MaxRooms))
        {
            var id = RoomJournal.IdOf(room.Room);
            var access = RoomAccess.Of(room);
            var page = new PageCollector(query, new() { [id] = access.From }, limit, int.MaxValue);
            await ReadAsync(id, access.Head + 1 - EventsPerQuery, access.Head + 1, beforePosition, page)
                .ConfigureAwait(false);
            found = [.. found.Concat(page.Page.Found).OrderByDescending(hit => hit.Cursor).Take(limit)];
        }

        return new MessagePage(found, found.Count == limit ? found[^1].Cursor : 0)
        {
            IsPartial =
                memberRooms.Count > MaxRooms
                || memberRooms.Exists(room => room.Head - RoomAccess.Of(room).From >= EventsPerQuery),
        };
    }

    /// <summary>
    /// Passes a range of a room's messages to the page. The <c>+ 0</c> in the SQL keeps the database from choosing the
    /// index on <c>ordering</c>.
    /// </summary>
    private Task<bool> ReadAsync(string id, long from, long before, long beforePosition, PageCollector page) =>
        rows.VisitAsync(
            """
            persistence_id = @id AND sequence_number >= @from AND sequence_number < @before
                AND ordering + 0 < @position AND created >= @oldest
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
