namespace ActorCluster.Gateway.Tests.Access.Model;

/// <summary>An event of a room, as it reads now.</summary>
internal sealed class Entry(long seq, string kind, string user)
{
    /// <summary>
    /// The kind of an event that the product wrote of its own accord, and that the model does not predict.
    /// </summary>
    public const string Unknown = "unknown";

    public long Seq => seq;

    public string Kind => kind;

    public string User => user;

    /// <summary>The message that it changes.</summary>
    public Entry? Of { get; set; }

    /// <summary>
    /// It is about a member of a webinar's audience, so the streams of others must count it in a digest.
    /// </summary>
    public bool IsOfAudience { get; set; }

    public long Reply { get; set; }

    public string Text { get; set; } = "";

    public string Data { get; set; } = "";

    public string Title { get; set; } = "";

    public string Emoji { get; set; } = "";

    public List<Upload> Files { get; } = [];

    public List<Upload> Thumbnails { get; } = [];

    public HashSet<(string Emoji, string User)> Reactions { get; } = [];

    public HashSet<string> Mentioned { get; set; } = [];

    public Entry? LastEdit { get; set; }

    /// <summary>The text so far of a streamed message that is open; else null.</summary>
    public string? Draft { get; set; }

    public long Pieces { get; set; }

    public string? LastPiece { get; set; }

    public long EndSeq { get; set; }

    public long Answers { get; set; }

    public bool IsDeleted { get; private set; }

    /// <summary>It is by a former owner of its user's id.</summary>
    public bool IsErased { get; private set; }

    /// <summary>What it read before, which the feed may have delivered in the meantime.</summary>
    public List<string> FormerContent { get; } = [];

    public bool IsMessage => kind == "message" && !IsDeleted;

    public IEnumerable<string> Content => [Text, Data, .. Files.Select(file => file.Name)];

    public void Delete()
    {
        FormerContent.AddRange(Content);
        Text = Data = "";
        Draft = null;
        Files.Clear();
        Thumbnails.Clear();
        Reactions.Clear();
        IsDeleted = true;
    }

    public void Erase(string erased)
    {
        Reactions.RemoveWhere(reaction => reaction.User == erased);
        Mentioned.Remove(erased);
        IsErased |= user == erased;
        if (user != erased || kind == "data")
            return; // A room's data belongs to the room.
        if (kind == "message")
            Delete();
        Text = Title = Emoji = "";
        FormerContent.Clear();
    }
}

/// <summary>A file, whose content is its name, after a signature if it is a picture.</summary>
internal sealed record Upload(string Id, string Name, string User, bool IsPicture)
{
    public string Content => (IsPicture ? "GIF89a " : "") + Name;
}

/// <summary>One membership, from a join to its end.</summary>
/// <param name="since">The join.</param>
/// <param name="from">The first event that the user may read.</param>
internal sealed class Stay(long since, long from)
{
    public long Since { get; } = since;

    public long From => from;

    public long ReadTo { get; set; } = since;

    public bool HasNotRead(Entry message) => message.Seq > Since && Math.Max(message.Seq, message.EndSeq) > ReadTo;

    /// <summary>A WebSocket or the hub has streamed it.</summary>
    public bool WasConnected { get; set; }

    /// <summary>The event that ended it, and the code that a WebSocket is told.</summary>
    public (long Seq, string Code)? End { get; set; }
}

/// <summary>Of what a user wants to be notified. A null level is the default.</summary>
internal readonly record struct Choice(string? Level, bool IsMuted);
