using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace ActorCluster.Search;

/// <summary>
/// Searches messages. Thread-safe. Calls throw <see cref="CallFailedException"/> if the database is unavailable.
/// </summary>
internal interface IMessageSearch
{
    /// <summary>Searches the messages that a user may read in the chat rooms of which they are a member.</summary>
    /// <param name="user">The user's id.</param>
    /// <param name="query">The search criteria.</param>
    /// <param name="before">
    /// The cursor of the previous page, which is a journal position, or 0 for the first page.
    /// </param>
    /// <param name="limit">The size of the page.</param>
    /// <param name="allowed">Restricts the rooms that are searched, or null for no restriction.</param>
    Task<MessagePage> InRoomsOfAsync(
        string user,
        MessageQuery query,
        long before,
        int limit,
        RoomFilter? allowed = null
    );

    /// <summary>
    /// Searches one room, from the sequence number <paramref name="from"/> up to but excluding
    /// <paramref name="before"/>.
    /// </summary>
    Task<MessagePage> InRoomAsync(string room, MessageQuery query, long before, long from, int limit);
}
