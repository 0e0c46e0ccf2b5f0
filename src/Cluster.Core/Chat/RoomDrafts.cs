using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Chat;

/// <summary>The drafts of a room's open messages in its owner's memory, and when each writer was last heard. Not thread-safe.</summary>
internal sealed class RoomDrafts(ChatRoom room, TimeProvider time)
{
    /// <summary>Longer than a failover takes, so that another node's job can take a message over.</summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(30);

    public static readonly TimeSpan OpenMax = TimeSpan.FromHours(1);

    private readonly Dictionary<long, Entry> _entries = [];

    /// <summary>Those that were read from the database.</summary>
    public IEnumerable<(long Of, Draft Draft)> Loaded =>
        _entries
            .Where(open => open.Value.Draft is not null && IsOpen(open.Key))
            .Select(open => (open.Key, open.Value.Draft!));

    /// <summary>Null if it was not read from the database yet, or has ended.</summary>
    public Draft? Find(long of) => IsOpen(of) ? _entries.GetValueOrDefault(of)?.Draft : null;

    public bool IsStored(long of) => EntryOf(of) is var entry && entry.Draft?.Version <= entry.StoredVersion;

    /// <summary>Takes in what the database has.</summary>
    public void Stored(long of, Draft draft)
    {
        if (!IsOpen(of))
            return;
        var entry = EntryOf(of);
        entry.Draft = draft.OrNewer(entry.Draft);
        entry.StoredVersion = Math.Max(entry.StoredVersion, draft.Version);
    }

    /// <summary>For a loaded draft, and a user who may add to it.</summary>
    public RoomRefusal Append(AppendCommand append)
    {
        var entry = EntryOf(append.Of);
        if (entry.Draft!.Outranks(append.Piece.Version))
            return RoomRefusal.NotAllowed;
        if (entry.Draft.With(append.Piece) is not { } draft)
            return RoomRefusal.WrongPiece;
        if (draft.Text.Length > Draft.CharactersMax)
            return RoomRefusal.TextTooLong;
        entry.Draft = draft;
        entry.HeardAt = time.GetTimestamp();
        return RoomRefusal.None;
    }

    /// <summary>No writer could be heard until now.</summary>
    public void ExcuseSilence()
    {
        foreach (var entry in _entries.Values)
            entry.HeardAt = time.GetTimestamp();
    }

    /// <summary>Forgets the messages that have ended, and returns those that are to be interrupted.</summary>
    public List<long> Review()
    {
        foreach (var of in _entries.Keys)
        {
            if (!IsOpen(of))
                _entries.Remove(of);
        }

        return
        [
            .. room
                .Open.Authors.Where(open => IsOverdue(EntryOf(open.Key)) || !room.MaySpeak(open.Value))
                .Select(open => open.Key),
        ];
    }

    private bool IsOpen(long of) => room.Open.Authors.ContainsKey(of);

    private bool IsOverdue(Entry entry) =>
        time.GetElapsedTime(entry.HeardAt) > SilenceMax || time.GetElapsedTime(entry.KnownSince) > OpenMax;

    private Entry EntryOf(long of) =>
        _entries.TryGetValue(of, out var entry) ? entry : _entries[of] = new Entry(time.GetTimestamp());

    private sealed class Entry(long now)
    {
        public long KnownSince { get; } = now;

        public long HeardAt { get; set; } = now;

        public Draft? Draft { get; set; }

        public long StoredVersion { get; set; }
    }
}
