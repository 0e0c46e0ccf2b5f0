namespace ActorCluster.Files;

/// <summary>A file store that can list its objects, so that objects unknown to the database can be found.</summary>
internal interface IListedFileStore : IFileStore
{
    /// <summary>
    /// Lists the keys of all objects in any order. They may include names that other programs have put there.
    /// </summary>
    IAsyncEnumerable<string> KeysAsync(CancellationToken cancel);

    /// <summary>
    /// Returns the status and error code that the store's server sent for a failure, or null if there are none.
    /// </summary>
    string? GetErrorCode(Exception failure) => null;
}
