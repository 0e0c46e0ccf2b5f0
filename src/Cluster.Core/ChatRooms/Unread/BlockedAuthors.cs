using System.Text;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// Takes the messages of blocked users out of counts, for <see cref="InboxOptions.BlocksHide"/>. Nothing is stored for
/// that, so a block and its end apply to earlier messages at once. Thread-safe.
/// </summary>
internal sealed class BlockedAuthors(StoreAddress store, StoreReader reader, Conversations conversations)
{
    /// <summary>How many unread events one list examines. Each room gets an equal share of them, its newest.</summary>
    private const int EventsMax = 50_000;

    /// <summary>Up to this many blocks, the database leaves out the rows that cannot match.</summary>
    private const int FilteredMax = 20;

    /// <summary>A conversation with a blocked user stays as it is: it takes no further messages anyway.</summary>
    public static bool HideIn(string room) => RoomKey.KindOf(room) is RoomKind.Public or RoomKind.Private;

    public async Task<HashSet<string>> OfAsync(string user) =>
        [.. await conversations.BlockedByAsync(user).ConfigureAwait(false)];

    /// <summary>Adds the unread messages of those authors to each room's <see cref="ListedRoom.Uncounted"/>.</summary>
    public async Task UncountAsync(HashSet<string> blocked, List<ListedRoom> rooms)
    {
        rooms = rooms.FindAll(room => room.Entry.Unread > 0 && HideIn(room.Entry.Room));
        if (blocked.Count == 0 || rooms.Count == 0)
            return;
        var share = EventsMax / rooms.Count;
        var keys = rooms.ConvertAll(room => new QueryKey(
            room.Unread.Id,
            Math.Max(room.Unread.After, room.Unread.Last - share),
            room.Unread.Last
        ));
        (string Name, object)[] authors =
            blocked.Count > FilteredMax
                ? []
                : [.. blocked.Select((author, index) => ($"author{index}", (object)Encoding.UTF8.GetBytes(author)))];
        var mayMatch = string.Join(
            " OR ",
            authors.Select(author => store.Sql.HasBytes("j.message", author.Name)).DefaultIfEmpty("TRUE")
        );
        const string IsInSpan =
            "j.persistence_id = k.id AND j.sequence_number > k.number1 AND j.sequence_number <= k.number2";
        var select = $"""
            SELECT k.slot, j.sequence_number, j.message
            FROM {store.Sql.KeyRows} k {store.Sql.LookUp(store.Table(JournalSchema.Journal), "j", IsInSpan)}
            WHERE j.manifest = '{RoomWire.Message}' AND ({mayMatch})
            """;
        var rows = await reader
            .ReadAsync(new(select, [.. store.Sql.Keys(keys), .. authors]), row =>
                (
                    Slot: (int)row.GetInt64(0),
                    Seq: row.GetInt64(1),
                    IsHidden: blocked.Contains(EventRow.SummaryAt(row, 2)?.User ?? "")
                )
            )
            .ConfigureAwait(false);
        foreach (var row in rows.Where(row => row.IsHidden))
            rooms[row.Slot].Uncounted.Add(row.Seq);
    }
}
