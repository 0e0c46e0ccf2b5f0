namespace ActorCluster.ChatRooms;

/// <summary>Whether a message was streamed, and how it ended.</summary>
public enum StreamState
{
    /// <summary>The message was sent whole.</summary>
    None,

    /// <summary>It is still being written.</summary>
    Open,

    /// <summary>Its writer has finished it.</summary>
    Complete,

    /// <summary>A user has stopped it.</summary>
    Stopped,

    /// <summary>Its writer has failed, fallen silent, reached a limit or lost the right to write.</summary>
    Interrupted,
}
