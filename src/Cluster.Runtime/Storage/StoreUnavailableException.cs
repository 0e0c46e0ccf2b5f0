namespace ActorCluster.Storage;

/// <summary>A call to the database failed or got no reply. It may still have taken effect.</summary>
internal sealed class StoreUnavailableException(string message, Exception? cause) : Exception(message, cause)
{
    /// <summary>Whether an exception of a driver, socket or file should be reported as this exception.</summary>
    public static bool IsCause(Exception cause) => StoreErrors.IsDatabaseFailure(cause);
}
