namespace ActorCluster.ChatRooms;

/// <summary>Whether a message was streamed, and how it ended.</summary>
public enum StreamState
{
    /// <summary>The message was sent whole.</summary>
    None,

    /// <summary>The message is still being written.</summary>
    Open,

    /// <summary>The writer has finished the message.</summary>
    Complete,

    /// <summary>A user has stopped the message.</summary>
    Stopped,

    /// <summary>The writer has failed, timed out, reached a limit or lost the right to write.</summary>
    Interrupted,
}
