using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Pages through a list of rooms of which a caller sees only some.</summary>
/// <param name="context">The request.</param>
/// <param name="read">Reads up to so many rooms after a key; null if the database is unavailable.</param>
internal sealed class RoomScroll(RequestContext context, Func<string, int, Task<IReadOnlyList<RoomInfo>?>> read)
{
    private const int ReadAtOnce = 250;
    private const int ReadMax = 5_000;
    private const int AskedAtOnceMin = 16;

    /// <summary>What the policy must allow in a room.</summary>
    public required RoomEffects Effects { get; init; }

    /// <summary>The caller must be an administrator of a room.</summary>
    public bool AsAdmin { get; init; }

    public Func<RoomInfo, bool> Matches { get; init; } = static _ => true;

    /// <summary>A page may be short, or empty, and still have a next one.</summary>
    public async Task<Result<DirectoryPage>> PageAsync(string cursor, int limit)
    {
        var cursors = context.Authorizer?.Cursors;
        if ((cursors is null ? cursor : cursors.Open(cursor)) is not { } last)
            return Rejection.Invalid("cursor", "This cursor is not valid; begin with the first page.");
        var found = new List<RoomInfo>();
        for (var count = 0; count < ReadMax; count += ReadAtOnce)
        {
            if (await read(last, ReadAtOnce).ConfigureAwait(false) is not { } rooms)
                return Rejections.DatabaseUnavailable();
            foreach (var some in rooms.Where(Matches).Chunk(Math.Max(limit, AskedAtOnceMin)))
            {
                found.AddRange((await AllowedAsync(some).ConfigureAwait(false)).Take(limit - found.Count));
                if (found.Count == limit)
                    return Result.Of(new DirectoryPage(found, found[^1].Room));
            }

            if (rooms.Count < ReadAtOnce)
                return Result.Of(new DirectoryPage(found, ""));
            last = rooms[^1].Room;
        }

        // The position is the name of a room of which the caller may not be allowed to know.
        return Result.Of(new DirectoryPage(found, cursors?.Seal(last) ?? last));
    }

    private async Task<IEnumerable<RoomInfo>> AllowedAsync(RoomInfo[] rooms)
    {
        if (context.Authorizer is not { } authorizer)
            return rooms;
        var allowed = await authorizer
            .AllowedAsync(context.Caller, Effects, rooms.Select(room => room.Room), AsAdmin)
            .ConfigureAwait(false);
        return rooms.Where(room => allowed.Contains(room.Room));
    }
}
