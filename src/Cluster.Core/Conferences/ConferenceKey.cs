using ActorCluster.ChatRooms;
using ActorCluster.Rooms;

namespace ActorCluster.Conferences;

/// <summary>Conferences live among rooms, under names that nobody can give a room.</summary>
internal static class ConferenceKey
{
    public static string Of(string conference) => RoomTraits.Of(RoomKind.Conference).KeyOf(conference);

    public static bool Is(string room) => RoomKey.KindOf(room) == RoomKind.Conference;

    public static string NameOf(string room) => room[1..];
}
