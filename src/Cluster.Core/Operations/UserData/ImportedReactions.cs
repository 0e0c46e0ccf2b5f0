using ActorCluster.ChatRooms;

namespace ActorCluster.UserData;

/// <summary>
/// Collects a user's reactions that have no event, because they were imported as part of their messages. Not
/// thread-safe.
/// </summary>
internal sealed class ImportedReactions(string user)
{
    private const int PendingMax = 100_000;

    private readonly Dictionary<(string Room, long Seq, string Emoji), long> _pending = [];

    /// <summary>Whether to take them now, at the price that an event may still follow for one.</summary>
    public bool IsFull => _pending.Count >= PendingMax;

    /// <summary>Takes the user's next row.</summary>
    public void Add(UserRow row)
    {
        if (row.Stored is { Import: not null, Event: SaidEvent message })
        {
            foreach (var reaction in message.Reactions.Where(reaction => reaction.Users.Contains(user)))
                _pending[(row.Room, row.Seq, reaction.Emoji)] = row.Stored.AtUnixMs;
        }
        else if (row.Stored.Event is ReactedEvent reacted)
        {
            _pending.Remove((row.Room, reacted.MessageSeq, reacted.Emoji));
        }
    }

    /// <summary>Returns and forgets them. Each has the sequence number and the time of its message.</summary>
    public List<(string Room, RoomItem Item)> Take()
    {
        List<(string, RoomItem)> taken = [];
        foreach (var ((room, seq, emoji), atUnixMs) in _pending)
            taken.Add((room, new(seq, new ReactedEvent(user, seq, emoji, IsOff: false), atUnixMs)));
        _pending.Clear();
        return taken;
    }
}
