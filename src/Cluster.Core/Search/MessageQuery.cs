using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Search;

/// <summary>Which messages are looked for.</summary>
/// <param name="Typed">The search text; empty for any.</param>
internal sealed record MessageQuery(string Typed)
{
    /// <summary>Empty for any.</summary>
    public string Author { get; init; } = "";

    /// <summary>The sequence number of the message that they answer; 0 for any.</summary>
    public long ReplyTo { get; init; }

    /// <summary>The earliest time, in milliseconds since 1970.</summary>
    public long Since { get; init; }

    /// <summary>The first time that is too late.</summary>
    public long Until { get; init; } = long.MaxValue;

    /// <summary>Made when it is first used, which is after the length of the text was checked.</summary>
    public SearchText Text => field ??= new SearchText(Typed);

    public bool Matches(RoomItem item) =>
        item.Event is SaidEvent { IsDeleted: false } said
        && item.AtUnixMs >= Since
        && item.AtUnixMs < Until
        && (Author.Length == 0 || said.User == Author)
        && (ReplyTo == 0 || said.Reply == ReplyTo)
        && Text.IsIn(SearchText.Of(said));
}

/// <summary>A message that was found.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="Item">The message.</param>
/// <param name="Cursor">Given as <c>before</c>, it continues with the next older message.</param>
internal readonly record struct SearchHit(string Room, RoomItem Item, long Cursor)
{
    /// <summary>Within one room, the cursor is the sequence number.</summary>
    public SearchHit(string room, RoomItem item)
        : this(room, item, item.Seq) { }
}

/// <summary>Messages, the newest first.</summary>
/// <param name="Found">The messages.</param>
/// <param name="Before">The cursor of the next page; 0 if this is the last. A page may be short and not the last.</param>
internal sealed record MessagePage(IReadOnlyList<SearchHit> Found, long Before = 0)
{
    /// <summary>The index is off, so only the newest messages of a user's rooms were searched.</summary>
    public bool IsPartial { get; init; }
}

/// <summary>Finds messages. Thread-safe. Calls throw <see cref="HostException"/> if the database does not answer.</summary>
internal interface IMessageSearch
{
    /// <summary>In the chat rooms of which a user is a member, as far as the user may read them.</summary>
    Task<MessagePage> InRoomsOfAsync(
        string user,
        MessageQuery query,
        long before,
        int limit,
        RoomFilter? allowed = null
    );

    /// <summary>In one room, from the sequence number <paramref name="from"/> to the one below <paramref name="before"/>.</summary>
    Task<MessagePage> InRoomAsync(string room, MessageQuery query, long before, long from, int limit);
}
