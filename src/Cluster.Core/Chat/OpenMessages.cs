using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Chat;

/// <summary>The messages of a chat room that are still being written, and the rules for adding to them and ending them.</summary>
internal sealed class OpenMessages
{
    public const int Max = 256;

    /// <summary>No one user can keep an assistant from answering.</summary>
    public const int PerAuthorMax = 200;

    private readonly Dictionary<long, string> _authors = [];

    /// <summary>By sequence number.</summary>
    public IReadOnlyDictionary<long, string> Authors => _authors;

    public bool IsFullFor(string user) =>
        _authors.Count >= Max || _authors.Values.Count(author => author == user) >= PerAuthorMax;

    /// <summary>For a user who may speak in the room.</summary>
    public RoomRefusal WhyNotAppend(string user, long of) =>
        !_authors.TryGetValue(of, out var author) ? RoomRefusal.NotOpen
        : author == user ? RoomRefusal.None
        : RoomRefusal.NotAllowed;

    /// <summary>For the writer, the room itself, or a user who may stop the message. A retry has no effect.</summary>
    public RoomDecision End(EndStreamCommand end)
    {
        var isByWriter = end is { How: not StreamState.Stopped, User.Length: > 0 };
        if (!_authors.TryGetValue(end.Of, out var author))
            return !isByWriter || (end.Original?.Stream == end.How && end.Original.User == end.User)
                ? RoomRefusal.None
                : RoomRefusal.NotOpen;
        if (isByWriter && (end.User != author || end.Draft.Outranks(end.Version)))
            return RoomRefusal.NotAllowed;
        if (isByWriter && end.Version != end.Draft.Version)
            return RoomRefusal.WrongPiece;

        // The retention or an erasure may have taken the message.
        var ended = new EditedEvent(author, end.Of, Text: null) { Stream = end.How };
        return end.Original is { IsDeleted: false } message
            ? ended with
            {
                Text = end.Draft.Text,
                Data = message.Data,
            }
            : ended;
    }

    public void Apply(RoomEvent happened, long seq)
    {
        if (happened is SaidEvent { Stream: StreamState.Open })
            _authors[seq] = happened.User;
        else if (happened is ChangedEvent { EndsStream: true } end)
            _authors.Remove(end.Of);
    }

    public IReadOnlyList<(long Seq, string User)> Save() =>
        [.. _authors.Select(open => (open.Key, open.Value)).OrderBy(open => open.Key)];

    public void Restore(IEnumerable<(long Seq, string User)> saved)
    {
        foreach (var (seq, user) in saved)
            _authors[seq] = user;
    }
}
