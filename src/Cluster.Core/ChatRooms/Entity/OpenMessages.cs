namespace ActorCluster.ChatRooms;

/// <summary>
/// The messages of a chat room that are still being streamed, and the rules for appending to them and ending them.
/// </summary>
internal sealed class OpenMessages
{
    /// <summary>The maximum number of open messages in a room.</summary>
    public const int Max = 256;

    /// <summary>
    /// The maximum number of one author's open messages. It is below <see cref="Max"/>, so that a single user cannot
    /// keep others, such as an AI assistant, from streaming a message.
    /// </summary>
    public const int PerAuthorMax = 200;

    private readonly Dictionary<long, string> _authors = [];

    /// <summary>The author of each open message, by its sequence number.</summary>
    public IReadOnlyDictionary<long, string> Authors => _authors;

    public bool IsFullFor(string user) =>
        _authors.Count >= Max || _authors.Values.Count(author => author == user) >= PerAuthorMax;

    /// <summary>
    /// Returns why a user who may post in the room cannot append to a message, or <see cref="RoomRefusal.None"/>.
    /// </summary>
    public RoomRefusal CheckAppend(string user, long messageSeq)
    {
        if (!_authors.TryGetValue(messageSeq, out var author))
            return RoomRefusal.NotOpen;
        return author == user ? RoomRefusal.None : RoomRefusal.NotAllowed;
    }

    /// <summary>
    /// Decides on ending a message. There are three cases: the writer (the caller that streams the text, which must be
    /// the message's author) ends it, a user stops it, or the room itself ends it, with an empty user. A retry has no
    /// effect.
    /// </summary>
    public RoomDecision End(EndStreamCommand end)
    {
        var isByWriter = end is { How: not StreamState.Stopped, User.Length: > 0 };
        if (!_authors.TryGetValue(end.MessageSeq, out var author))
        {
            // The message is not open. That counts as success, except for a writer whose command is not a retry.
            var isRetry = end.Original?.Stream == end.How && end.Original.User == end.User;
            return !isByWriter || isRetry ? RoomRefusal.None : RoomRefusal.NotOpen;
        }
        if (isByWriter && (end.User != author || end.Draft.Outranks(end.Version)))
            return RoomRefusal.NotAllowed;
        if (isByWriter && end.Version != end.Draft.Version)
            return RoomRefusal.WrongPiece;

        // The retention or an erasure may have deleted the message, which then ends without a text.
        var ended = new EditedEvent(author, end.MessageSeq, Text: null) { Stream = end.How };
        return end.Original is { IsDeleted: false } message
            ? ended with
            {
                Text = end.Draft.Text,
                Data = message.Data,
            }
            : ended;
    }

    public void Apply(RoomEvent roomEvent, long seq)
    {
        if (roomEvent is SaidEvent { Stream: StreamState.Open })
            _authors[seq] = roomEvent.User;
        else if (roomEvent is ChangedEvent { EndsStream: true } end)
            _authors.Remove(end.MessageSeq);
        else if (roomEvent is RoomDeletedEvent)
            _authors.Clear();
    }

    public IReadOnlyList<(long Seq, string User)> Save() =>
        [.. _authors.Select(open => (open.Key, open.Value)).OrderBy(open => open.Key)];

    public void Restore(IEnumerable<(long Seq, string User)> saved)
    {
        foreach (var (seq, user) in saved)
            _authors[seq] = user;
    }
}
