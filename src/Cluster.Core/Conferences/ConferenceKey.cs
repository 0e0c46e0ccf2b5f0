using ActorCluster.ChatRooms;

namespace ActorCluster.Conferences;

/// <summary>
/// Converts between a conference's name and its room key. Conferences and chat rooms share one key space, so a
/// conference's key starts with a character that no room name can contain.
/// </summary>
internal static class ConferenceKey
{
    public static string Of(string conference) => RoomTraits.Of(RoomKind.Conference).KeyOf(conference);

    public static bool Is(string room) => RoomKey.KindOf(room) == RoomKind.Conference;

    public static string NameOf(string room) => room[1..];
}
