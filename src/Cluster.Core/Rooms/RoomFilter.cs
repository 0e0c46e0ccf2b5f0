namespace ActorCluster.Rooms;

/// <summary>Returns those of the rooms, by their keys, that a query may cover.</summary>
internal delegate Task<IReadOnlySet<string>> RoomFilter(IEnumerable<string> rooms);

internal static class RoomFilters
{
    /// <summary>As <see cref="OwnRooms.ReadableAsync"/>, without the rooms that a filter leaves out.</summary>
    public static async Task<Dictionary<string, long>> ReadableAsync(
        this OwnRooms lists,
        string user,
        RoomFilter? allowed
    )
    {
        var readable = await lists.ReadableAsync(user).ConfigureAwait(false);
        if (allowed is null)
            return readable;
        var rooms = await allowed(readable.Keys.Select(RoomJournal.RoomOf)).ConfigureAwait(false);
        return readable.Where(room => rooms.Contains(RoomJournal.RoomOf(room.Key))).ToDictionary();
    }
}
