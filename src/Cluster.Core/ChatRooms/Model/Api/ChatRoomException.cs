namespace ActorCluster.ChatRooms;

/// <summary>
/// A call to a room, or a presence query, has failed without a result, for example because it timed out or the database
/// is unavailable.
/// </summary>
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
    /// Whether the call may have taken effect, or still may. If you retry such a call, pass the same idempotency key,
    /// so that it does not take effect twice.
    /// </summary>
    public bool MayHaveTakenEffect { get; } = mayHaveTakenEffect;

    /// <summary>Whether the same call may succeed later.</summary>
    public bool IsTransient { get; } = isTransient;
}
