namespace ActorCluster.Client;

/// <summary>
/// Argument checks for the client's public methods. Each check returns its argument if it is valid, and otherwise
/// throws an <see cref="ArgumentException"/>.
/// </summary>
internal static class Require
{
    /// <summary>The maximum number of entries in one page or one list of users.</summary>
    public const int ListMax = 500;

    public static string Room(string room)
    {
        ArgumentException.ThrowIfNullOrEmpty(room);
        return room;
    }

    public static long SeqAtLeast(long min, long seq)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(seq, min);
        return seq;
    }

    public static IReadOnlyCollection<string> UserList(IReadOnlyCollection<string> users)
    {
        ArgumentNullException.ThrowIfNull(users);
        return users.Count is >= 1 and <= ListMax
            ? users
            : throw new ArgumentException(
                $"The list has {users.Count} users; ask for 1 to {ListMax} at a time.",
                nameof(users)
            );
    }

    public static int PageSize(int limit) =>
        limit is >= 1 and <= ListMax
            ? limit
            : throw new ArgumentOutOfRangeException(
                nameof(limit),
                limit,
                $"The limit is 1 to {ListMax}; request several pages to get more."
            );
}
