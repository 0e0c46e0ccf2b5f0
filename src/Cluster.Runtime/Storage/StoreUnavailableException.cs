namespace ActorCluster.Storage;

/// <summary>The store did not answer a call, which may have taken effect.</summary>
internal sealed class StoreUnavailableException(string message, Exception? cause) : Exception(message, cause)
{
    /// <summary>Whether it is one of the ways in which drivers and files say so.</summary>
    public static bool IsCause(Exception cause) => StoreErrors.IsOfTheStore(cause);
}
