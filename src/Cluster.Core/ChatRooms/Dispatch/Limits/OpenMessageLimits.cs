using ActorCluster.ChatRooms;

namespace ActorCluster.Commands;

/// <summary>
/// Bounds the streamed messages that clients keep open through this node, because each one's text stays in memory.
/// While they take more than the node allows, those users must wait who hold more than a small share. Thread-safe.
/// </summary>
/// <param name="perUser">The value of <c>Limits:UserOpenMessages</c>.</param>
/// <param name="bytesMax">What <c>Limits:BufferedMegabytes</c> allows.</param>
/// <param name="time">The clock by which a message without pieces stops counting.</param>
internal sealed class OpenMessageLimits(int perUser, long bytesMax, TimeProvider time)
{
    /// <summary>About what a message takes in its room, its subscriptions and the journal's queue.</summary>
    private const int MessageBytes = 16 * 1024;

    private const int CharacterBytes = 8;

    /// <summary>A user's share, which holds a few messages of the greatest length.</summary>
    private const int ShareBytes = 1024 * 1024;

    /// <summary>A room interrupts a message that has had no piece for this long.</summary>
    private static readonly TimeSpan s_silenceMax = TimeSpan.FromSeconds(30);

    private readonly Dictionary<string, Author> _authors = [];
    private long _bytes;
    private long _sweptAt;
    private long _openings;

    /// <summary>Returns a number under which a message counts until its room has given it one.</summary>
    public long NextProvisionalSeq() => -Interlocked.Increment(ref _openings);

    /// <summary>Counts more text of a message, which may be new here. Returns why not; otherwise null.</summary>
    public Rejection? TryAdd(string user, string room, long seq, int characters)
    {
        lock (_authors)
        {
            Sweep();
            if (_authors.TryGetValue(user, out var author))
            {
                if (perUser > 0 && author.Messages.Count >= perUser && !author.Messages.ContainsKey((room, seq)))
                    return TooMany($"A user may have {perUser} open messages (Cluster:Limits:UserOpenMessages).");
                if (_bytes >= bytesMax && author.Bytes >= ShareBytes)
                    return TooMany("Open messages take all that this node allows (Cluster:Limits:BufferedMegabytes).");
            }

            Note(user, room, seq, Remove(user, room, seq) + characters);
            return null;
        }
    }

    /// <summary>Gives a message its own number in place of the provisional one.</summary>
    public void Opened(string user, string room, long provisional, long seq)
    {
        lock (_authors)
            Note(user, room, seq, Math.Max(Remove(user, room, provisional), Remove(user, room, seq)));
    }

    public void End(string user, string room, long seq)
    {
        lock (_authors)
            Remove(user, room, seq);
    }

    private static Rejection TooMany(string reason) =>
        new(nameof(RoomRefusal.TooManyOpen), $"{reason} Try again when one has ended.");

    private void Note(string user, string room, long seq, int characters)
    {
        if (!_authors.TryGetValue(user, out var author))
            _authors[user] = author = new Author();
        var message = new Message(Math.Min(characters, Draft.CharactersMax), time.GetTimestamp());
        author.Messages[(room, seq)] = message;
        author.Bytes += message.Bytes;
        _bytes += message.Bytes;
    }

    /// <summary>Stops counting a message, and returns the length of its text; 0 if it is not counted.</summary>
    private int Remove(string user, string room, long seq)
    {
        if (!_authors.TryGetValue(user, out var author) || !author.Messages.Remove((room, seq), out var message))
            return 0;
        author.Bytes -= message.Bytes;
        _bytes -= message.Bytes;
        if (author.Messages.Count == 0)
            _authors.Remove(user);
        return message.Characters;
    }

    private void Sweep()
    {
        if (time.GetElapsedTime(_sweptAt) < TimeSpan.FromSeconds(1))
            return;
        _sweptAt = time.GetTimestamp();
        var silent =
            from author in _authors
            from message in author.Value.Messages
            where time.GetElapsedTime(message.Value.UsedAt) > s_silenceMax
            select (User: author.Key, message.Key.Room, message.Key.Seq);
        foreach (var (user, room, seq) in silent.ToList())
            Remove(user, room, seq);
    }

    private readonly record struct Message(int Characters, long UsedAt)
    {
        public int Bytes => MessageBytes + (Characters * CharacterBytes);
    }

    private sealed class Author
    {
        public Dictionary<(string Room, long Seq), Message> Messages { get; } = [];

        public long Bytes { get; set; }
    }
}
