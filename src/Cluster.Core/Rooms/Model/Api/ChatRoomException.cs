namespace ActorCluster.ChatRooms;

/// <summary>A call to a room, or a presence query, got no reply.</summary>
/// <param name="message">What failed, and what may be done.</param>
/// <param name="mayHaveTakenEffect">Whether the call may have taken effect, or still may.</param>
/// <param name="isTransient">Whether the same call may succeed later.</param>
/// <param name="inner">The exception that caused the failure; null for none.</param>
public sealed class ChatRoomException(
    string message,
    bool mayHaveTakenEffect,
    bool isTransient,
    Exception? inner = null
) : Exception(message, inner)
{
    /// <summary>
    /// Whether the call may have taken effect, or still may. Retry it with the same idempotency key to be sure.
    /// </summary>
    public bool MayHaveTakenEffect { get; } = mayHaveTakenEffect;

    /// <summary>Whether the same call may succeed later.</summary>
    public bool IsTransient { get; } = isTransient;
}
