using ActorCluster.ChatRooms;
using ActorCluster.Users;

namespace Server;

/// <summary>The room in which new users begin. The server owns it, so only admins moderate it.</summary>
public static class Lobby
{
    public static readonly UserProfile Owner = new("server", "Server");

    /// <summary>Call it before a user is created. Otherwise their first visit would create the room, and own it.</summary>
    public static async Task EnsureAsync(IChatRooms rooms)
    {
        var reply = await rooms.CreateAsync("lobby", Owner.Id);
        if (reply.Refusal is not (RoomRefusal.None or RoomRefusal.RoomExists))
            throw new InvalidOperationException($"The lobby could not be created: {reply.Refusal}.");
    }
}
