namespace ActorCluster.Client;

/// <summary>Whether a message was streamed, and how it ended.</summary>
public enum StreamState
{
    /// <summary>The message was sent whole.</summary>
    None,

    /// <summary>It is still being written; see <see cref="ClusterClient.MessageGrew"/>.</summary>
    Open,

    /// <summary>Its writer has finished it.</summary>
    Complete,

    /// <summary>A user has stopped it.</summary>
    Stopped,

    /// <summary>It has ended early for any other reason.</summary>
    Interrupted,
}

/// <summary>A notification that a message that is being streamed has more text.</summary>
/// <param name="Room">The room.</param>
/// <param name="Seq">The message's sequence number.</param>
/// <param name="Text">Its whole text so far.</param>
public sealed record MessageGrowth(string Room, long Seq, string Text);
