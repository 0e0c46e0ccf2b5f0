using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Entities;

namespace ActorCluster.Gateway;

/// <summary>Maps exceptions to the error codes of the client protocol, for all transports.</summary>
internal static class Failures
{
    /// <summary>
    /// The value of <see cref="Rejection.RetryAfterMs"/> that lets the client choose the retry delay.
    /// </summary>
    public const int AnyRetryDelay = 0;

    /// <summary>
    /// The rejection for an unexpected exception. The command may have taken effect, and a retry is safe.
    /// </summary>
    public static Rejection Unexpected { get; } = Unavailable("The node failed to process the request; try again.");

    /// <summary>
    /// Returns the rejection for an exception, or null if the exception is unexpected and indicates a bug.
    /// </summary>
    /// <param name="cause">The exception that a request has thrown.</param>
    /// <param name="isDatabaseUnavailable">
    /// True if the database is unavailable. A retryable failure then gets the delay of
    /// <see cref="Rejections.DatabaseUnavailable"/>, so that clients do not all retry at the same moment, but still
    /// return within a second of the database's recovery.
    /// </param>
    public static Rejection? ToRejection(Exception cause, bool isDatabaseUnavailable = false) =>
        cause switch
        {
            CallFailedException failure => new(CodeOf(failure.Kind), failure.ForClients)
            {
                RetryAfterMs = RetryDelayOf(failure, isDatabaseUnavailable),
            },
            // A newer release wrote an event that this node cannot read. The error is retryable, because another node
            // may already run that release.
            InvalidDataException => Unavailable(cause.Message),
            _ => null,
        };

    private static Rejection Unavailable(string message) =>
        new(nameof(CallFailure.Unavailable), message) { RetryAfterMs = AnyRetryDelay };

    private static string CodeOf(CallFailure kind) =>
        (kind is CallFailure.NotStarted ? CallFailure.Unavailable : kind).ToString();

    private static int? RetryDelayOf(CallFailedException failure, bool isDatabaseUnavailable)
    {
        if (!failure.IsRetryable)
            return null;
        if (isDatabaseUnavailable)
            return Rejections.DatabaseUnavailable().RetryAfterMs;
        return failure.Kind is CallFailure.Busy ? Rejections.RetryDelayMs : AnyRetryDelay;
    }
}
