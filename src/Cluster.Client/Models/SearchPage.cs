namespace ActorCluster.Client;

/// <summary>A page of search results.</summary>
/// <param name="Found">The messages, newest first.</param>
/// <param name="Before">
/// The cursor for the next page; 0 if this is the last page. A short page is not necessarily the last.
/// </param>
public sealed record SearchPage(IReadOnlyList<FoundMessage> Found, long Before)
{
    /// <summary>
    /// Whether only the newest messages of the user's rooms were searched, because the server's search index is off.
    /// </summary>
    public bool IsPartial { get; init; }
}

/// <summary>
/// The criteria of a message search. Set at least one of <see cref="Text"/>, <see cref="Author"/> and
/// <see cref="ReplyTo"/>.
/// </summary>
public sealed record MessageSearch
{
    /// <summary>
    /// At most 100 UTF-16 code units. Each word must occur in the message's text or in the name of a file, in any
    /// order, also inside a longer word. Case, accents and the difference between full-width and half-width characters
    /// are ignored.
    /// </summary>
    public string Text { get; init; } = "";

    /// <summary>A room of which the user is a member; null for all of them.</summary>
    public string? Room { get; init; }

    /// <summary>The user who wrote the messages; null for any.</summary>
    public string? Author { get; init; }

    /// <summary>
    /// Limits the search to the replies to the message with this sequence number, which form its thread; 0 for no
    /// limit. It requires <see cref="Room"/>.
    /// </summary>
    public long ReplyTo { get; init; }

    /// <summary>The start of the time range, inclusive; null for no limit.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The end of the time range, exclusive; null for no limit.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The <see cref="SearchPage.Before"/> of the previous page; 0 starts with the newest message.</summary>
    public long Before { get; init; }

    /// <summary>The size of the page, 1 to 100; 20 by default.</summary>
    public int Limit { get; init; } = 20;
}
