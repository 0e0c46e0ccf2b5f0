using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.ChatRooms;

/// <summary>Which messages a search is to find. It needs a text, an author or a message that was answered.</summary>
public sealed record SearchQuery
{
    /// <summary>
    /// At most 100 characters. Each word must occur in the message's text or in the name of one of its files, in any order, and also
    /// as part of a longer word. Case, width and accents are ignored. There are no operators.
    /// </summary>
    public string Text { get; init; } = "";

    /// <summary>One room; null for all of the user's rooms.</summary>
    public string? Room { get; init; }

    /// <summary>The id of the user who wrote the messages; null for any.</summary>
    public string? Author { get; init; }

    /// <summary>With <see cref="Room"/>: the sequence number of the message that they answer, which gives its thread; 0 for any.</summary>
    public long ReplyTo { get; init; }

    /// <summary>The earliest time.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The first time that is too late.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The <see cref="SearchResult.Before"/> of the previous page; 0 starts with the newest message.</summary>
    public long Before { get; init; }

    /// <summary>The size of the page, 1 to 100; 20 by default.</summary>
    public int Limit { get; init; } = 20;

    internal MessageQuery ToQuery() =>
        new(Text)
        {
            Author = Author is null ? "" : ChatNames.User(Author),
            ReplyTo = ReplyTo,
            Since = Since?.ToUnixTimeMilliseconds() ?? 0,
            Until = Until?.ToUnixTimeMilliseconds() ?? long.MaxValue,
        };
}

/// <summary>A page of search results.</summary>
/// <param name="Messages">The newest first.</param>
/// <param name="Before">The cursor of the next page; 0 if this is the last. A page may be short and not the last.</param>
/// <param name="IsPartial">The index is off, so only the newest messages of the user's rooms were searched.</param>
public sealed record SearchResult(IReadOnlyList<FoundMessage> Messages, long Before, bool IsPartial);
