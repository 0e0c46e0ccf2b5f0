namespace ActorCluster.Client;

/// <summary>A page of search results.</summary>
/// <param name="Found">The newest first.</param>
/// <param name="Before">Continues with the next page; 0 if this is the last. A page may be short and not the last.</param>
public sealed record SearchPage(IReadOnlyList<FoundMessage> Found, long Before)
{
    /// <summary>The server's index is off, so only the newest messages of the user's rooms were searched.</summary>
    public bool IsPartial { get; init; }
}

/// <summary>Which messages a search is to find. It needs a text, an author or a message that was answered.</summary>
public sealed record MessageSearch
{
    /// <summary>
    /// At most 100 characters. Each word must occur in the text or in the name of a file, in any order, also inside a longer
    /// word. Case, width and accents are ignored.
    /// </summary>
    public string Text { get; init; } = "";

    /// <summary>A room of which the user is a member; null for all of them.</summary>
    public string? Room { get; init; }

    /// <summary>The user who wrote the messages; null for any.</summary>
    public string? Author { get; init; }

    /// <summary>With <see cref="Room"/>: the sequence number of the message that they answer, which gives its thread; 0 for any.</summary>
    public long ReplyTo { get; init; }

    /// <summary>The earliest time.</summary>
    public DateTimeOffset? Since { get; init; }

    /// <summary>The first time that is too late.</summary>
    public DateTimeOffset? Until { get; init; }

    /// <summary>The <see cref="SearchPage.Before"/> of the previous page; 0 starts with the newest message.</summary>
    public long Before { get; init; }

    /// <summary>The size of the page, 1 to 100; 20 by default.</summary>
    public int Limit { get; init; } = 20;
}
