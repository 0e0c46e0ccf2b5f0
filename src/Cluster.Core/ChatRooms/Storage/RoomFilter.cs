namespace ActorCluster.ChatRooms;

/// <summary>Returns those of the given room keys that a query may cover.</summary>
internal delegate Task<IReadOnlySet<string>> RoomFilter(IEnumerable<string> rooms);

/// <summary>Applies a <see cref="RoomFilter"/> to a user's rooms.</summary>
internal static class RoomFilters
{
    /// <summary>
    /// Returns the result of <see cref="OwnRooms.ReadableAsync"/> without the rooms that the filter excludes.
    /// </summary>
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
