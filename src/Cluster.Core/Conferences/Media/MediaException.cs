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
    /// <summary>The request is invalid or not allowed, so an unchanged retry does not help.</summary>
    Refused,

    /// <summary>
    /// The room, the participant's connection, the stream or the offer does not exist, or no longer does. Create it
    /// again; repeating only the failed request may not help.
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
