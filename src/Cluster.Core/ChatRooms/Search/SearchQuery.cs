using ActorCluster.Search;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The criteria of a message search. It needs at least one of <see cref="Text"/>, <see cref="Author"/> and
/// <see cref="ReplyTo"/>.
/// </summary>
public sealed record SearchQuery
{
    /// <summary>
    /// The words to find, at most 100 UTF-16 code units in total. Each word must occur in the message's text or in the
    /// name of one of its files, in any order, and may be part of a longer word. Case, accents and the difference
    /// between full-width and half-width characters are ignored. There are no operators.
    /// </summary>
    public string Text { get; init; } = "";

    /// <summary>The room to search, or null for all of the user's rooms.</summary>
    public string? Room { get; init; }

    /// <summary>The id of the user who wrote the messages; null for any.</summary>
    public string? Author { get; init; }

    /// <summary>
    /// Finds only replies to the message with this sequence number, which form its thread. It needs <see cref="Room"/>.
    /// The default, 0, sets no such condition.
    /// </summary>
    public long ReplyTo { get; init; }

    /// <summary>The inclusive start of the time range, or null for no limit.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The exclusive end of the time range, or null for no limit.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The <see cref="SearchResult.Before"/> of the previous page; 0 starts with the newest message.</summary>
    public long Before { get; init; }

    /// <summary>The size of the page, 1 to 100; 20 by default.</summary>
    public int Limit { get; init; } = 20;

    internal MessageQuery ToQuery() =>
        new(Text)
        {
            Author = Author is null ? "" : ChatNames.ValidateUser(Author),
            ReplyTo = ReplyTo,
            Since = Since?.ToUnixTimeMilliseconds() ?? 0,
            Until = Until?.ToUnixTimeMilliseconds() ?? long.MaxValue,
        };
}

/// <summary>A page of search results.</summary>
/// <param name="Messages">The messages that were found, the newest first.</param>
/// <param name="Before">
/// The cursor of the next page, or 0 if this is the last. A short page is not necessarily the last.
/// </param>
/// <param name="IsPartial">
/// Whether only the newest messages of the user's rooms were searched, because the index is turned off.
/// </param>
public sealed record SearchResult(IReadOnlyList<FoundMessage> Messages, long Before, bool IsPartial);
