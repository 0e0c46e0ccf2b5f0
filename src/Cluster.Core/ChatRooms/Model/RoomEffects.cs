namespace ActorCluster.ChatRooms;

/// <summary>
/// What a request does to a room. The application's policy is asked about each effect, in the order of their values.
/// </summary>
[Flags]
internal enum RoomEffects
{
    None = 0,
    Create = 1,
    Join = 2,

    /// <summary>
    /// Adds or changes content, such as a message or a reaction. A command with this effect also counts against its
    /// room's rate limit.
    /// </summary>
    Speak = 4,
    Invite = 8,
    Moderate = 16,
    Search = 32,
    List = 64,
    Read = 128,
}
