using ActorCluster.ChatRooms;

namespace ActorCluster.Search;

/// <summary>A message that was found.</summary>
/// <param name="Room">The room's key.</param>
/// <param name="Item">The message.</param>
/// <param name="Cursor">The value of <c>before</c> that continues the search with the next older message.</param>
internal readonly record struct SearchHit(string Room, RoomItem Item, long Cursor)
{
    /// <summary>Creates a hit of a search in one room, where the cursor is the sequence number.</summary>
    public SearchHit(string room, RoomItem item)
        : this(room, item, item.Seq) { }
}

/// <summary>A page of search results, the newest message first.</summary>
/// <param name="Found">The messages.</param>
/// <param name="Before">
/// The cursor of the next page, or 0 if this is the last. A short page is not necessarily the last.
/// </param>
internal sealed record MessagePage(IReadOnlyList<SearchHit> Found, long Before = 0)
{
    /// <summary>
    /// Whether only the newest messages of a user's rooms were searched, because the index is disabled.
    /// </summary>
    public bool IsPartial { get; init; }
}
