namespace ActorCluster.ChatRooms;

/// <summary>Of which messages in a room a user wants to be notified. The numbers are stored.</summary>
/// <remarks>
/// The level and a mute outlast a leave or a removal. A mute suppresses the notices of messages that are sent before
/// its end. A WebSocket client's last choice wins, and a resent one takes effect once. By HTTP or the hub, await each
/// choice before the next.
/// </remarks>
public enum NotifyLevel
{
    /// <summary><see cref="Mentions"/> in a public room, and <see cref="All"/> elsewhere.</summary>
    Default,

    /// <summary>Every message of another user.</summary>
    All,

    /// <summary>The messages that mention the user.</summary>
    Mentions,

    /// <summary>No message.</summary>
    None,
}
