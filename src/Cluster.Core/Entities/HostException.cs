using System.Data.Common;
using ActorCluster.Lifecycle;
using ActorCluster.Storage;

namespace ActorCluster.Entities;

/// <summary>Why there was no answer.</summary>
internal enum HostFailure
{
    /// <summary>Too much waits; it took no effect. Retry it later.</summary>
    Busy,

    /// <summary>The entity cannot be reached; perhaps done. Retry it with the same id.</summary>
    Unavailable,

    /// <summary>The database does not answer; perhaps done. Retry it with the same id.</summary>
    StoreUnavailable,

    /// <summary>No answer in time; perhaps done. Retry it with the same id.</summary>
    Timeout,

    /// <summary>The entity has not handled the command before it; not done. Retry both in order.</summary>
    OutOfOrder,

    /// <summary>Whether it was done is forgotten, and it never will be now.</summary>
    TooOld,

    /// <summary>The entity failed at it; final.</summary>
    Faulted,

    /// <summary>This program hosts no such thing.</summary>
    NotHosted,

    /// <summary>Another command had the same id; not done.</summary>
    IdUsed,

    /// <summary>The host has not started the node; not done. Only the application's own code can call that early.</summary>
    NotStarted,
}

/// <summary>There was no answer.</summary>
internal sealed class HostException(HostFailure kind, string message, Exception? cause = null)
    : Exception(message, cause)
{
    public HostFailure Kind { get; } = kind;

    /// <summary>The name of the file store that has failed; null for any other failure, also of the database.</summary>
    public string? FileStore { get; private init; }

    /// <summary>A file store has failed at one object, and works otherwise.</summary>
    public bool IsOfOneObject { get; private init; }

    /// <summary>The message without the paths, keys and commands that are for the operator.</summary>
    public string ForClients =>
        FileStore is null
            ? Message
            : $"The file store '{FileStore}' is unavailable. The server's diagnostics have the cause.";

    public static HostException OfFileStore(string store, string message, bool isOfOneObject = false) =>
        new(HostFailure.StoreUnavailable, message) { FileStore = store, IsOfOneObject = isOfOneObject };

    /// <summary>For an error of the database: final where a retry cannot help.</summary>
    public static HostException OfStore(Exception cause) =>
        StoreErrors.Permanent(cause) is { } why
            ? new HostException(HostFailure.Faulted, why, cause)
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

    /// <summary>Awaits a call as a readiness probe; null if it was answered.</summary>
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

    /// <summary>If the call was a command.</summary>
    public bool MayHaveTakenEffect =>
        Kind is not (HostFailure.Busy or HostFailure.OutOfOrder or HostFailure.NotHosted or HostFailure.NotStarted);

    /// <summary>The same command may be sent again.</summary>
    public bool IsRetryable =>
        Kind
            is HostFailure.Busy
                or HostFailure.Unavailable
                or HostFailure.StoreUnavailable
                or HostFailure.Timeout
                or HostFailure.OutOfOrder
                or HostFailure.NotStarted;
}
