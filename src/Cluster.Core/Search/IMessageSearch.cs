using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Search;

/// <summary>
/// Searches messages. Thread-safe. Calls throw <see cref="HostException"/> if the database is unavailable.
/// </summary>
internal interface IMessageSearch
{
    /// <summary>Searches the messages that a user may read in the chat rooms of which they are a member.</summary>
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
