namespace ActorCluster.ChatRooms;

/// <summary>Of which messages in a room a user wants to be notified. The numbers are stored.</summary>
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
