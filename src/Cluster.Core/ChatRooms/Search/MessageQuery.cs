using ActorCluster.ChatRooms;

namespace ActorCluster.Search;

/// <summary>The criteria of a message search.</summary>
/// <param name="Typed">The search text as the user typed it, or empty to match any text.</param>
internal sealed record MessageQuery(string Typed)
{
    /// <summary>The author's user id, or empty to match any author.</summary>
    public string Author { get; init; } = "";

    /// <summary>The sequence number of the message that results must reply to, or 0 for no such condition.</summary>
    public long ReplyTo { get; init; }

    /// <summary>The inclusive start of the time range, in Unix milliseconds.</summary>
    public long Since { get; init; }

    /// <summary>The exclusive end of the time range, in Unix milliseconds.</summary>
    public long Until { get; init; } = long.MaxValue;

    /// <summary>
    /// The parsed search text. It is created on first use, which is after its length has been validated.
    /// </summary>
    public SearchText Text => field ??= new SearchText(Typed);

    public bool Matches(RoomItem item) =>
        item.Event is SaidEvent { IsDeleted: false } message
        && item.AtUnixMs >= Since
        && item.AtUnixMs < Until
        && (Author.Length == 0 || message.User == Author)
        && (ReplyTo == 0 || message.Reply == ReplyTo)
        && Text.IsIn(SearchText.SearchableTextOf(message));
}
