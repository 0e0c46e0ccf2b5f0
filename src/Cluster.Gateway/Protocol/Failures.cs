using ActorCluster.Commands;
using ActorCluster.Entities;
using ActorCluster.Rooms;

namespace ActorCluster.Gateway;

/// <summary>The error codes of failures, for all transports.</summary>
internal static class Failures
{
    /// <summary>For <see cref="Rejection.RetryAfterMs"/>: the client chooses the pause.</summary>
    public const int AnyPause = 0;

    /// <summary>For an exception that is a bug. The command may have taken effect, and a retry is harmless.</summary>
    public static Rejection Unexpected { get; } = Unavailable("The node failed at it; ask again.");

    /// <summary>Null for an exception that is a bug.</summary>
    /// <param name="cause">What a request has thrown.</param>
    /// <param name="isStoreAway">Clients then come back within a second of its return, and not all at the same moment.</param>
    public static Rejection? Of(Exception cause, bool isStoreAway = false) =>
        cause switch
        {
            HostException failure => new(CodeOf(failure.Kind), failure.ForClients)
            {
                RetryAfterMs = PauseOf(failure, isStoreAway),
            },
            InvalidDataException => Unavailable(cause.Message), // Another node may run the newer release that wrote the event.
            _ => null,
        };

    private static Rejection Unavailable(string message) =>
        new(nameof(HostFailure.Unavailable), message) { RetryAfterMs = AnyPause };

    private static string CodeOf(HostFailure kind) =>
        (kind is HostFailure.NotStarted ? HostFailure.Unavailable : kind).ToString();

    private static int? PauseOf(HostException failure, bool isStoreAway) =>
        !failure.IsRetryable ? null
        : isStoreAway ? Rejections.DatabaseUnavailable().RetryAfterMs
        : failure.Kind is HostFailure.Busy ? Rejections.BusyForMs
        : AnyPause;
}
