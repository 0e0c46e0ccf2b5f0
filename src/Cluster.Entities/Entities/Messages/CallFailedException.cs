using System.Data.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// The reason why a call has no result. The numbers are sent between nodes, and the names appear in traces and metrics.
/// </summary>
internal enum CallFailure
{
    /// <summary>Too many calls are pending. The call had no effect; retry it later.</summary>
    Busy,

    /// <summary>The entity cannot be reached. The call may have taken effect; retry it with the same id.</summary>
    Unavailable,

    /// <summary>The database is unavailable. The call may have taken effect; retry it with the same id.</summary>
    StoreUnavailable,

    /// <summary>No reply came in time. The call may have taken effect; retry it with the same id.</summary>
    Timeout,

    /// <summary>
    /// The entity has not handled the preceding command. The call had no effect; retry both in order.
    /// </summary>
    OutOfOrder,

    /// <summary>The entity no longer knows whether it executed the command, and will not execute it now.</summary>
    TooOld,

    /// <summary>The entity failed to handle the call. A retry does not help.</summary>
    Faulted,

    /// <summary>The application has not enabled this kind of entity on this node.</summary>
    NotHosted,

    /// <summary>A different command had the same id. The call had no effect.</summary>
    IdUsed,

    /// <summary>
    /// The .NET host has not started the node yet. The call had no effect. Only the application's own code can make a
    /// call that early.
    /// </summary>
    NotStarted,
}

/// <summary>
/// A call to an entity, the database or a file store ended without a result. <see cref="Kind"/> gives the reason.
/// </summary>
internal sealed class CallFailedException(CallFailure kind, string message, Exception? cause = null)
    : Exception(message, cause)
{
    public CallFailure Kind { get; } = kind;

    /// <summary>
    /// The name of the file store that has failed; null for any other failure, including one of the database.
    /// </summary>
    public string? FileStore { get; private init; }

    /// <summary>Whether a file store has failed for one object only, and works otherwise.</summary>
    public bool AffectsOneObjectOnly { get; private init; }

    /// <summary>Whether the message about a file store names the command with which the operator goes on.</summary>
    public bool HasAdvice { get; private init; }

    /// <summary>
    /// The message for clients. For a failed file store, it omits the paths, object keys and CLI commands that are
    /// meant for the operator.
    /// </summary>
    public string ForClients =>
        FileStore is null
            ? Message
            : $"The file store '{FileStore}' is unavailable. The server's diagnostics have the cause.";

    public static CallFailedException OfFileStore(
        string store,
        string message,
        bool affectsOneObjectOnly = false,
        bool hasAdvice = false
    ) =>
        new(CallFailure.StoreUnavailable, message)
        {
            FileStore = store,
            AffectsOneObjectOnly = affectsOneObjectOnly,
            HasAdvice = hasAdvice,
        };

    /// <summary>Wraps an error of the database. The result is not retryable if the error is permanent.</summary>
    public static CallFailedException OfStore(Exception cause) =>
        StoreErrors.DescribePermanent(cause) is { } reason
            ? new CallFailedException(CallFailure.Faulted, reason, cause)
            : new CallFailedException(
                CallFailure.StoreUnavailable,
                $"The database is unavailable: {cause.Message}",
                cause
            );

    /// <summary>Runs work on the database, and throws its failures as this exception.</summary>
    public static async Task<T> OfStoreAsync<T>(Func<Task<T>> work)
    {
        try
        {
            return await work().ConfigureAwait(false);
        }
        catch (Exception cause)
            when (cause
                    is DbException
                        or IOException
                        or TimeoutException
                        or OperationCanceledException
                        or ObjectDisposedException
            )
        {
            throw OfStore(cause);
        }
    }

    /// <summary>Awaits a call as a readiness probe. Returns null if the call got a reply.</summary>
    public static async Task<ProbeFailure?> ProbeAsync(Task call)
    {
        try
        {
            await call.ConfigureAwait(false);
            return null;
        }
        catch (CallFailedException failure)
        {
            return new ProbeFailure(
                $"its rooms are not responding yet: {failure.Message}",
                failure.Kind == CallFailure.StoreUnavailable
            );
        }
    }

    /// <summary>Whether the call may have taken effect, provided that it was a command.</summary>
    public bool MayHaveTakenEffect =>
        Kind is not (CallFailure.Busy or CallFailure.OutOfOrder or CallFailure.NotHosted or CallFailure.NotStarted);

    /// <summary>Whether the failure is transient, so that the same command may be sent again.</summary>
    public bool IsRetryable =>
        Kind
            is CallFailure.Busy
                or CallFailure.Unavailable
                or CallFailure.StoreUnavailable
                or CallFailure.Timeout
                or CallFailure.OutOfOrder
                or CallFailure.NotStarted;
}
