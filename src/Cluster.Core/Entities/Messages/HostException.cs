using System.Data.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>
/// The reason why a call has no result. The numbers are sent between nodes, and the names appear in traces and metrics.
/// </summary>
internal enum HostFailure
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

    /// <summary>The .NET host has not started the node yet. The call had no effect. Only the application's own code can make a call that early.</summary>
    NotStarted,
}

/// <summary>
/// A call to an entity, the database or a file store ended without a result. <see cref="Kind"/> gives the reason.
/// </summary>
internal sealed class HostException(HostFailure kind, string message, Exception? cause = null)
    : Exception(message, cause)
{
    public HostFailure Kind { get; } = kind;

    /// <summary>
    /// The name of the file store that has failed; null for any other failure, including one of the database.
    /// </summary>
    public string? FileStore { get; private init; }

    /// <summary>Whether a file store has failed for one object only, and works otherwise.</summary>
    public bool IsOfOneObject { get; private init; }

    /// <summary>The message for clients. For a failed file store, it omits the paths, object keys and CLI commands that are meant for the operator.</summary>
    public string ForClients =>
        FileStore is null
            ? Message
            : $"The file store '{FileStore}' is unavailable. The server's diagnostics have the cause.";

    public static HostException OfFileStore(string store, string message, bool isOfOneObject = false) =>
        new(HostFailure.StoreUnavailable, message) { FileStore = store, IsOfOneObject = isOfOneObject };

    /// <summary>Wraps an error of the database. The result is not retryable if the error is permanent.</summary>
    public static HostException OfStore(Exception cause) =>
        StoreErrors.DescribePermanent(cause) is { } reason
            ? new HostException(HostFailure.Faulted, reason, cause)
            : new HostException(HostFailure.StoreUnavailable, $"The database is unavailable: {cause.Message}", cause);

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
        catch (HostException failure)
        {
            return new ProbeFailure(
                $"its rooms do not answer yet: {failure.Message}",
                failure.Kind == HostFailure.StoreUnavailable
            );
        }
    }

    /// <summary>Whether the call may have taken effect, provided that it was a command.</summary>
    public bool MayHaveTakenEffect =>
        Kind is not (HostFailure.Busy or HostFailure.OutOfOrder or HostFailure.NotHosted or HostFailure.NotStarted);

    /// <summary>Whether the failure is transient, so that the same command may be sent again.</summary>
    public bool IsRetryable =>
        Kind
            is HostFailure.Busy
                or HostFailure.Unavailable
                or HostFailure.StoreUnavailable
                or HostFailure.Timeout
                or HostFailure.OutOfOrder
                or HostFailure.NotStarted;
}
