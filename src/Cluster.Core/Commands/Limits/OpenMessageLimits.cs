using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>
/// Bounds the streamed messages that clients keep open through this node, because each one's text stays in memory.
/// Thread-safe.
/// </summary>
/// <param name="perUser">The value of <c>Limits:UserOpenMessages</c>.</param>
/// <param name="time">The clock by which a message without pieces stops counting.</param>
internal sealed class OpenMessageLimits(int perUser, TimeProvider time)
{
    /// <summary>From this many open messages on, a user gets no more than <see cref="ShareWhenCrowded"/>.</summary>
    public const int Crowded = 500;

    public const int ShareWhenCrowded = 10;

    /// <summary>A room interrupts a message that has had no piece for this long.</summary>
    private static readonly TimeSpan s_silenceMax = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, Dictionary<(string Room, long Seq), long>> _usedAt = [];
    private int _count;
    private long _sweptAt;
    private long _openings;

    /// <summary>
    /// Counts a message that is about to be opened, under a provisional number, which is returned; 0 if the user has
    /// too many.
    /// </summary>
    public long TryOpen(string user, string room)
    {
        var provisional = -Interlocked.Increment(ref _openings);
        return TryUse(user, room, provisional) ? provisional : 0;
    }

    /// <summary>Gives a message from <see cref="TryOpen"/> its own number.</summary>
    public void Opened(string user, string room, long provisional, long seq)
    {
        lock (_usedAt)
        {
            End(user, room, provisional);
            Note(user, room, seq);
        }
    }

    /// <summary>Counts a message that gets a piece. Returns false if it is new here, and the user has too many.</summary>
    public bool TryUse(string user, string room, long seq)
    {
        lock (_usedAt)
        {
            Sweep();
            if (_usedAt.TryGetValue(user, out var own) && own.Count >= Limit && !own.ContainsKey((room, seq)))
                return false;
            Note(user, room, seq);
            return true;
        }
    }

    public void End(string user, string room, long seq)
    {
        lock (_usedAt)
        {
            if (!_usedAt.TryGetValue(user, out var own) || !own.Remove((room, seq)))
                return;
            _count--;
            if (own.Count == 0)
                _usedAt.Remove(user);
        }
    }

    public Rejection Rejection =>
        new(
            nameof(RoomRefusal.TooManyOpen),
            $"This node lets a user have {Limit} open messages at present. Try again when one has ended."
        );

    private int Limit => Math.Min(perUser > 0 ? perUser : int.MaxValue, _count < Crowded ? Crowded : ShareWhenCrowded);

    private void Note(string user, string room, long seq)
    {
        if (!_usedAt.TryGetValue(user, out var own))
            _usedAt[user] = own = [];
        _count += own.ContainsKey((room, seq)) ? 0 : 1;
        own[(room, seq)] = time.GetTimestamp();
    }

    private void Sweep()
    {
        if (time.GetElapsedTime(_sweptAt) < TimeSpan.FromSeconds(1))
            return;
        _sweptAt = time.GetTimestamp();
        var silent =
            from user in _usedAt
            from message in user.Value
            where time.GetElapsedTime(message.Value) > s_silenceMax
            select (User: user.Key, message.Key.Room, message.Key.Seq);
        foreach (var (user, room, seq) in silent.ToList())
            End(user, room, seq);
    }
}
