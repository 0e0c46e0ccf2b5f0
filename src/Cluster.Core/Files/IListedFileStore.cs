namespace ActorCluster.Files;

/// <summary>A store that can say which objects it has, so that those which the database does not know can be found.</summary>
internal interface IListedFileStore : IFileStore
{
    /// <summary>The keys of its objects, in any order. They may include names that somebody else has put there.</summary>
    IAsyncEnumerable<string> KeysAsync(CancellationToken cancel);

    /// <summary>The status and code by which its server has named a failure; null if there are none.</summary>
    string? CodeOf(Exception failure) => null;
}
