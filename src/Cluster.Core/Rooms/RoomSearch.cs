using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Rooms;

/// <summary>Finds messages by their text, the newest first. Reads them as they are kept: there is no index to grow old or to be cleared of what was deleted. Thread-safe.</summary>
internal sealed class RoomSearch(StoreAddress store, StoreReader reader, Func<long> oldest)
{
    /// <summary>Longest text that is looked for.</summary>
    public const int TextCharactersMax = 100;

    /// <summary>Most events that are looked through in one room, before whoever asks may go on.</summary>
    public const int OfOneMax = 50_000;

    /// <summary>Most of each where all of somebody's rooms are looked through.</summary>
    public const int OfEachMax = 1_000;

    /// <summary>Most rooms then; those come first in which something happened last.</summary>
    public const int RoomsMax = 100;

    /// <summary>Events that one question to the store covers: it takes milliseconds, also where hardly any of them is a message.</summary>
    private const int Page = 1_000;

    private readonly string _read =
        $"""
        SELECT sequence_number, manifest, message FROM {store.Table(JournalSchema.Journal)}
        WHERE persistence_id = @id AND sequence_number < @before AND sequence_number >= @from
        AND manifest = '{RoomWire.Message}' AND NOT deleted AND created >= @oldest
        ORDER BY sequence_number DESC
        """;

    /// <summary>Looks through one room.</summary>
    /// <param name="room">Which.</param>
    /// <param name="text">Its case does not count.</param>
    /// <param name="before">The first sequence that is not looked at, at most one behind the newest.</param>
    /// <param name="from">The first that may be read.</param>
    /// <param name="limit">Most messages that are returned.</param>
    /// <param name="max">Most events that are looked through.</param>
    /// <returns>What was found, and before which sequence to go on; 0: that was all.</returns>
    /// <exception cref="DbException">The store does not answer.</exception>
    public async Task<(List<RoomItem> Found, long Before)> InAsync(string room, string text, long before, long from, int limit, int max)
    {
        var found = new List<RoomItem>();
        for (var left = max; left > 0 && before > from; left -= Page)
        {
            var low = Math.Max(from, before - Page);
            var rows = await reader.ReadAsync(
                new StoreStatement(_read, ("id", RoomJournal.IdOf(room)), ("before", before), ("from", low), ("oldest", oldest())),
                row => RoomWire.ReadEvent(row.GetString(1), row.GetFieldValue<byte[]>(2)).ToItem(row.GetInt64(0))).ConfigureAwait(false);
            foreach (var item in rows)
            {
                if (item.Event is SaidEvent { IsDeleted: false } said && said.Text.Contains(text, StringComparison.OrdinalIgnoreCase)) found.Add(item);
                if (found.Count == limit) return (found, item.Seq > from ? item.Seq : 0);
            }
            before = low;
        }
        return (found, before > from ? before : 0);
    }
}
