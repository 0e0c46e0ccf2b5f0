using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Pages through a list of rooms, and skips those that do not match or that the policy hides from the caller.
/// </summary>
/// <param name="context">The request's context.</param>
/// <param name="read">
/// Reads up to a number of rooms after a key. It returns null if the database is unavailable.
/// </param>
internal sealed class RoomPager(RequestContext context, Func<string, int, Task<IReadOnlyList<RoomInfo>?>> read)
{
    private const int RoomsPerRead = 250;

    /// <summary>
    /// The most rooms that are examined for one page. The page is then returned even if it is not full.
    /// </summary>
    private const int RoomsScannedMax = 5_000;

    /// <summary>The policy is asked about this many rooms at a time, or about a page's worth if that is more.</summary>
    private const int PolicyChunkMin = 16;

    /// <summary>The effects that the policy must allow in a room for it to be listed.</summary>
    public required RoomEffects Effects { get; init; }

    /// <summary>Whether the caller must be an administrator of a room for it to be listed.</summary>
    public bool AsAdmin { get; init; }

    public Func<RoomInfo, bool> Matches { get; init; } = static _ => true;

    /// <summary>Reads the page after a cursor. A page may be short, or empty, and still have a next page.</summary>
    public async Task<Result<DirectoryPage>> PageAsync(string cursor, int limit)
    {
        var cursors = context.Authorizer?.Cursors;
        if ((cursors is null ? cursor : cursors.Open(cursor)) is not { } last)
            return Rejection.Invalid("cursor", "This cursor is not valid; begin with the first page.");
        var found = new List<RoomInfo>();
        for (var count = 0; count < RoomsScannedMax; )
        {
            // Most pages need no more than the first read.
            var size = Math.Min(Math.Min(Math.Max(limit, 4 * count), RoomsPerRead), RoomsScannedMax - count);
            count += size;
            if (await read(last, size).ConfigureAwait(false) is not { } rooms)
                return Rejections.DatabaseUnavailable();
            foreach (var chunk in rooms.Where(Matches).Chunk(Math.Max(limit, PolicyChunkMin)))
            {
                found.AddRange((await FilterAllowedAsync(chunk).ConfigureAwait(false)).Take(limit - found.Count));
                if (found.Count == limit)
                    return Result.Of(new DirectoryPage(found, found[^1].Room));
            }

            if (rooms.Count < size)
                return Result.Of(new DirectoryPage(found, ""));
            last = rooms[^1].Room;
        }

        // Seal the cursor, because it is the name of a room that the policy may hide from the caller.
        return Result.Of(new DirectoryPage(found, cursors?.Seal(last) ?? last));
    }

    private async Task<IEnumerable<RoomInfo>> FilterAllowedAsync(RoomInfo[] rooms)
    {
        if (context.Authorizer is not { } authorizer)
            return rooms;
        var allowed = await authorizer
            .AllowedRoomsAsync(context.Caller, Effects, rooms.Select(room => room.Room), AsAdmin)
            .ConfigureAwait(false);
        return rooms.Where(room => allowed.Contains(room.Room));
    }
}
