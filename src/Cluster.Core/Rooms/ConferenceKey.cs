namespace ActorCluster.Rooms;

/// <summary>Conferences live among rooms, under names that nobody can give a room.</summary>
internal static class ConferenceKey
{
    private const char Mark = '\u0002';

    public static string Of(string conference) => Mark + conference;

    public static bool Is(string room) => room.StartsWith(Mark);

    public static string NameOf(string room) => room[1..];
}
