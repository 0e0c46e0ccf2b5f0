using ActorCluster.Entities;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The drafts of a room's streamed messages in its actor's memory, and when each writer last sent a piece. Not
/// thread-safe.
/// </summary>
internal sealed class RoomDrafts(ChatRoom room, TimeProvider time)
{
    /// <summary>
    /// A message is interrupted after this long without a piece. It is longer than a failover takes, so that a job on
    /// another node can take the message over.
    /// </summary>
    public static readonly TimeSpan IdleTimeout = TimeSpan.FromSeconds(30);

    /// <summary>
    /// A message is interrupted once this actor has known it as open for this long, even if pieces still arrive.
    /// </summary>
    public static readonly TimeSpan OpenMax = TimeSpan.FromHours(1);

    private const int RememberedMax = 128;

    private readonly Dictionary<long, Entry> _entries = [];
    private readonly Queue<CommandId> _wrongCalls = new();

    /// <summary>The drafts of open messages that have been loaded from the database.</summary>
    public IEnumerable<(long MessageSeq, Draft Draft)> Loaded =>
        _entries
            .Where(open => open.Value.Draft is not null && IsOpen(open.Key))
            .Select(open => (open.Key, open.Value.Draft!));

    /// <summary>Returns a message's draft; null if it has not been loaded yet, or the message has ended.</summary>
    public Draft? Find(long messageSeq) => IsOpen(messageSeq) ? _entries.GetValueOrDefault(messageSeq)?.Draft : null;

    public bool IsStored(long messageSeq) =>
        EntryOf(messageSeq) is var entry && entry.Draft?.Version <= entry.StoredVersion;

    /// <summary>Records a draft that was read from or written to the database.</summary>
    public void RecordStored(long messageSeq, Draft draft)
    {
        if (!IsOpen(messageSeq))
            return;
        var entry = EntryOf(messageSeq);
        entry.Draft = draft.OrNewer(entry.Draft);
        entry.StoredVersion = Math.Max(entry.StoredVersion, draft.Version);
    }

    /// <summary>Appends a piece. The draft must be loaded, and the user must be allowed to append to it.</summary>
    public RoomRefusal Append(AppendCommand append)
    {
        var entry = EntryOf(append.MessageSeq);
        if (entry.Draft!.Outranks(append.Piece.Version))
            return RoomRefusal.NotAllowed;
        if (entry.Draft.With(append.Piece) is not { } draft || entry.HasOtherText(append))
            return RoomRefusal.WrongPiece;
        if (draft.Text.Length > Draft.CharactersMax)
            return RoomRefusal.TextTooLong;
        if (!ReferenceEquals(draft, entry.Draft))
            entry.Remember(append);
        entry.Draft = draft;
        entry.LastPieceAt = time.GetTimestamp();
        return RoomRefusal.None;
    }

    /// <summary>
    /// Notes that a call was told that its piece is wrong. Its node may have sent it twice, and the copy must not be
    /// appended once the missing piece has come.
    /// </summary>
    public void RecordWrong(CommandId call)
    {
        _wrongCalls.Enqueue(call);
        if (_wrongCalls.Count > RememberedMax)
            _wrongCalls.Dequeue();
    }

    public bool WasWrong(CommandId call) => _wrongCalls.Contains(call);

    /// <summary>
    /// Restarts the timeouts of all writers. It is called while the database is unavailable, because no piece is
    /// accepted during that time.
    /// </summary>
    public void RestartTimeouts()
    {
        foreach (var entry in _entries.Values)
            entry.LastPieceAt = time.GetTimestamp();
    }

    /// <summary>Forgets the messages that have ended, and returns those that are to be interrupted.</summary>
    public List<long> Review()
    {
        foreach (var messageSeq in _entries.Keys)
        {
            if (!IsOpen(messageSeq))
                _entries.Remove(messageSeq);
        }

        return
        [
            .. room
                .OpenMessages.Authors.Where(open => IsOverdue(EntryOf(open.Key)) || !room.MaySpeak(open.Value))
                .Select(open => open.Key),
        ];
    }

    private bool IsOpen(long messageSeq) => room.OpenMessages.Authors.ContainsKey(messageSeq);

    private bool IsOverdue(Entry entry) =>
        time.GetElapsedTime(entry.LastPieceAt) > IdleTimeout || time.GetElapsedTime(entry.KnownSince) > OpenMax;

    private Entry EntryOf(long messageSeq) =>
        _entries.TryGetValue(messageSeq, out var entry) ? entry : _entries[messageSeq] = new Entry(time.GetTimestamp());

    private sealed class Entry(long now)
    {
        /// <summary>A client's newest pieces as it sent them, before any filter.</summary>
        private readonly Queue<(long Version, uint Fingerprint)> _pieces = new();

        /// <summary>When this actor first saw the message as open, as a timestamp of the node's clock.</summary>
        public long KnownSince { get; } = now;

        public long LastPieceAt { get; set; } = now;

        public Draft? Draft { get; set; }

        /// <summary>The newest version of the draft that is known to be in the database.</summary>
        public long StoredVersion { get; set; }

        public bool HasOtherText(AppendCommand append) =>
            append.FingerprintAsSent != 0
            && _pieces.Any(piece =>
                piece.Version == append.Piece.Version && piece.Fingerprint != append.FingerprintAsSent
            );

        public void Remember(AppendCommand append)
        {
            if (append.FingerprintAsSent != 0)
                _pieces.Enqueue((append.Piece.Version, append.FingerprintAsSent));
            if (_pieces.Count > RememberedMax)
                _pieces.Dequeue();
        }
    }
}
