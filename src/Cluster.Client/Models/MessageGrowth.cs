namespace ActorCluster.Client;

/// <summary>
/// Whether a message was streamed, which means written piece by piece like an assistant's answer, and how it ended.
/// </summary>
public enum StreamState
{
    /// <summary>The message was sent whole.</summary>
    None,

    /// <summary>The message is still being written; see <see cref="ClusterClient.MessageGrew"/>.</summary>
    Open,

    /// <summary>The author has finished the message.</summary>
    Complete,

    /// <summary>A user has stopped the message with <see cref="ClusterClient.StopMessageAsync"/>.</summary>
    Stopped,

    /// <summary>The message has ended early for any other reason.</summary>
    Interrupted,
}

/// <summary>A notification that a message that is being streamed has more text.</summary>
/// <param name="Room">The room.</param>
/// <param name="Seq">The message's sequence number.</param>
/// <param name="Text">The message's whole text so far.</param>
public sealed record MessageGrowth(string Room, long Seq, string Text);
