namespace ActorCluster.Media;

/// <summary>A request to a media server failed.</summary>
/// <param name="kind">The kind of failure, which says how to react.</param>
/// <param name="message">What failed, and the fix.</param>
/// <param name="inner">The exception that caused this one.</param>
public sealed class MediaException(MediaFailure kind, string message, Exception? inner = null)
    : Exception(message, inner)
{
    /// <summary>The kind of failure, which says how to react.</summary>
    public MediaFailure Kind { get; } = kind;
}

/// <summary>The reason why a request to a media server failed.</summary>
public enum MediaFailure
{
    /// <summary>The request can never succeed; fix it.</summary>
    Refused,

    /// <summary>
    /// The room, the participant's connection or the stream does not exist, or no longer does; create it again.
    /// </summary>
    NotThere,

    /// <summary>A limit was reached and nothing changed. Retry after a participant has left.</summary>
    Full,

    /// <summary>
    /// The server is unavailable or did not respond in time, so the request may have taken effect. Retry later, or use
    /// another node's server.
    /// </summary>
    Unavailable,
}
