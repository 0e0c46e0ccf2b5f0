using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Reads users' room lists for clients. It runs one read at a time for each user, and throttles a user who reads often.
/// </summary>
/// <remarks>
/// Thread-safe. Equal requests of a user's connections share one read, but only if that read has not begun, so no
/// result is older than its request. The queue is bounded, because each connection has at most two pending requests:
/// one for a page of the list, and one for a single room.
/// </remarks>
/// <param name="read">Reads a part of a user's list. It returns null if the database is unavailable.</param>
/// <param name="time">The clock for the pauses between reads.</param>
internal sealed class RoomListReader(Func<string, ListPart, Task<IReadOnlyList<OwnRoom>?>> read, TimeProvider time)
{
    // Each read is charged to the user's Throttle as a duration. Reads are delayed while the user's debt exceeds
    // s_credit.
    private static readonly TimeSpan s_costPerRead = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan s_costPerEntry = TimeSpan.FromMilliseconds(2);
    private static readonly TimeSpan s_credit = TimeSpan.FromSeconds(10);

    private readonly Dictionary<string, UserQueue> _users = new(StringComparer.Ordinal);
    private TimeSpan _sweptAt;

    private TimeSpan Now => time.GetElapsedTime(0);

    public Task<IReadOnlyList<OwnRoom>?> ReadAsync(string user, ListPart part)
    {
        UserQueue? queue;
        PendingRead pending;
        lock (_users)
        {
            RemoveIdleUsers();
            if (!_users.TryGetValue(user, out queue))
                _users[user] = queue = new UserQueue();
            if (queue.Waiting.Find(waiting => waiting.Part == part) is { } same)
                return same.Task;
            queue.Waiting.Add(pending = new PendingRead(part));
            if (queue.IsReading)
                return pending.Task;
            queue.IsReading = true;
        }

        _ = DrainAsync(user, queue);
        return pending.Task;
    }

    private async Task DrainAsync(string user, UserQueue queue)
    {
        for (var hasMore = true; hasMore; )
        {
            if (queue.Throttle.WaitAt(Now) is { Ticks: > 0 } pause)
                await Task.Delay(pause, time).ConfigureAwait(false);
            PendingRead pending;
            lock (_users)
            {
                pending = queue.Waiting[0];
                queue.Waiting.RemoveAt(0);
            }

            var entries = await CompleteAsync(user, pending).ConfigureAwait(false);
            lock (_users)
            {
                queue.Throttle.Charge(s_costPerRead + (entries * s_costPerEntry), Now);
                hasMore = queue.IsReading = queue.Waiting.Count > 0;
            }
        }
    }

    /// <summary>
    /// Completes one read, and returns the number of entries to charge to the user. Skipped entries count, because the
    /// database reads them too.
    /// </summary>
    private async Task<long> CompleteAsync(string user, PendingRead pending)
    {
        try
        {
            var rooms = await read(user, pending.Part).ConfigureAwait(false);
            pending.SetResult(rooms);
            return Math.Max(rooms?.Count ?? 0, Math.Min(pending.Part.Skip, OwnRooms.RoomsMax));
        }
        catch (Exception cause)
        {
            pending.SetException(cause);
            return 0;
        }
    }

    private void RemoveIdleUsers()
    {
        var now = Now;
        if (now - _sweptAt < s_credit)
            return;
        _sweptAt = now;
        foreach (var (user, queue) in _users)
        {
            if (!queue.IsReading && queue.Throttle.IsPaid(now))
                _users.Remove(user);
        }
    }

    private sealed class UserQueue
    {
        public Throttle Throttle { get; } = new(s_credit);

        public List<PendingRead> Waiting { get; } = [];

        public bool IsReading { get; set; }
    }

    private sealed class PendingRead(ListPart part)
        : TaskCompletionSource<IReadOnlyList<OwnRoom>?>(TaskCreationOptions.RunContinuationsAsynchronously)
    {
        public ListPart Part => part;
    }
}
