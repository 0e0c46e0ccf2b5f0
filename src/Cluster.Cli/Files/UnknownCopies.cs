using System.Runtime.CompilerServices;
using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

/// <summary>Searches the objects that the database does not know for copies of its files. Not thread-safe.</summary>
/// <param name="contents">The file contents of the database.</param>
/// <param name="previous">The search for the same files' previous copies, whose doubts are included.</param>
internal sealed class UnknownCopies(FileContents contents, PreviousCopies previous)
{
    // A "doubt" is a message that says why an intact copy may exist although none was found. It applies to one file, to
    // all files (unknown objects were not searched), or to the files that a restore lacked.
    private readonly Dictionary<string, string> _doubtsByFile = [];
    private string? _unknownObjectsDoubt;
    private string? _restoreDoubt;

    /// <summary>
    /// Maps the id of a file without a hash to the key of the unknown object that the operator has identified as its
    /// content.
    /// </summary>
    public IReadOnlyDictionary<string, string> IdentifiedKeys { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether a store or a copy could not be read, so that another attempt may find more.</summary>
    public bool HasFailed
    {
        get => field || previous.HasFailed;
        private set;
    }

    /// <summary>
    /// Returns why a file for which no copy was found may still have an intact one, or null if it has none.
    /// </summary>
    public string? DoubtAbout(StoredFile file)
    {
        string?[] candidates =
        [
            previous.DoubtAbout(file) ?? _doubtsByFile.GetValueOrDefault(file.Id),
            _unknownObjectsDoubt,
            file.Store == DatabaseFileStore.StoreName ? _restoreDoubt : null,
        ];
        var reasons = candidates.OfType<string>().ToList();
        return reasons.Count > 0 ? string.Join(' ', reasons) : null;
    }

    /// <summary>
    /// Finds objects without a row whose content is one of the given files. An object loses its row through
    /// <c>actorcluster files forget</c>, or when the database is restored to a time before the object was written.
    /// </summary>
    /// <remarks>
    /// For a file without a hash, an object of the same length is only reported by <see cref="DoubtAbout"/>,
    /// unless it is in <see cref="IdentifiedKeys"/>.
    /// </remarks>
    public async IAsyncEnumerable<SpareCopy> FindUnknownAsync(
        IReadOnlyList<StoredFile> files,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        if (files.Count == 0)
            yield break;
        var byLength = files.ToLookup(file => file.Bytes);
        var longest = files.Max(file => file.Bytes);
        if (await FindUnavailableReasonAsync().ConfigureAwait(false) is { } reason)
            RecordNotSearched(reason);
        if (await contents.Locations.HasLeftFilesAsync().ConfigureAwait(false))
            _restoreDoubt = FileStoreLocations.LeftFilesAdvice;
        foreach (var store in contents.Stores.External)
        {
            Dictionary<string, SpareCopy> found = [];
            try
            {
                await foreach (var key in contents.Strays.WithoutRowAsync(store, cancel).ConfigureAwait(false))
                {
                    var description = await ReadUnknownAsync(store, key, longest + 1, cancel).ConfigureAwait(false);
                    if (description is not var (hash, bytes))
                        continue;
                    foreach (var copy in byLength[bytes].Select(file => new SpareCopy(file, store.Name, key)))
                    {
                        if (IsContentOfFile(copy, hash))
                            found.TryAdd(copy.File.Id, copy);
                    }

                    if (found.Count == files.Count)
                        break;
                }
            }
            catch (CallFailedException cause) when (cause.FileStore is not null)
            {
                HasFailed = true;
                RecordNotSearched(cause.Message);
            }

            foreach (var copy in found.Values)
                yield return copy;
        }

        void RecordNotSearched(string cause) =>
            _unknownObjectsDoubt ??= $"The objects that the database does not know could not be searched: {cause}";
    }

    /// <summary>Returns the hash and length of each readable object that has no row.</summary>
    /// <exception cref="CallFailedException">A file store failed.</exception>
    public async Task<List<(string Sha256, long Bytes)>> DescribeUnknownAsync(CancellationToken cancel)
    {
        List<(string, long)> objects = [];
        var tables = contents.Tables;
        var longest = await tables
            .ReadAsync($"SELECT coalesce(max(bytes), 0) FROM {tables.Files}", row => row.GetInt64(0))
            .ConfigureAwait(false);
        foreach (var store in contents.Stores.External.Where(_ => longest is [> 0]))
        {
            await store.ProbeAsync().ConfigureAwait(false);
            await foreach (var key in contents.Strays.WithoutRowAsync(store, cancel).ConfigureAwait(false))
            {
                if (await ReadUnknownAsync(store, key, longest[0] + 1, cancel).ConfigureAwait(false) is { } found)
                    objects.Add(found);
            }
        }

        return objects;
    }

    /// <summary>Returns whether an unknown object that has the length of a file is that file's content.</summary>
    private bool IsContentOfFile(SpareCopy copy, string hash)
    {
        var id = copy.File.Id;
        if (previous.ExpectedHash(copy.File) is { } wanted)
            return hash == wanted;
        if (IdentifiedKeys.GetValueOrDefault(id) == copy.Key)
            return true;
        _doubtsByFile.TryAdd(
            id,
            $"It has no hash, and the unknown object {copy.Key} in the store '{copy.Store}' has the same length. "
                + $"Inspect that object. If it is the file, run put-back with --take {id}={copy.Key}."
        );
        return false;
    }

    /// <summary>
    /// Hashes at most <paramref name="length"/> bytes of an object. Returns null if the object is missing or cannot be
    /// read.
    /// </summary>
    private async Task<(string Sha256, long Bytes)?> ReadUnknownAsync(
        GuardedFileStore store,
        string key,
        long length,
        CancellationToken cancel
    )
    {
        try
        {
            await using var content = await store.OpenAsync(key, 0, length, cancel).ConfigureAwait(false);
            if (content is null)
                return null;
            await using var hashed = new HashingStream(content);
            await using var part = new DownloadStream(hashed, length, store.Name) { MayEndEarly = true };
            await part.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel).ConfigureAwait(false);
            return (hashed.Sha256, hashed.BytesRead);
        }
        catch (Exception cause) when (cause is DownloadException or CallFailedException { AffectsOneObjectOnly: true })
        {
            HasFailed = true;
            _unknownObjectsDoubt ??= $"The unknown object {key} may be its content: {cause.Message}";
            return null;
        }
    }

    /// <summary>
    /// Probes the built-in stores that have a marker. Returns why one of them cannot be searched, for example because
    /// it is an empty mount point, or null if all can.
    /// </summary>
    private async Task<string?> FindUnavailableReasonAsync()
    {
        try
        {
            foreach (
                var name in (await contents.Stores.ReadMarkedNamesAsync().ConfigureAwait(false)).Where(name =>
                    !FileStores.IsApplicationStore(name)
                )
            )
                await ((GuardedFileStore)contents.Stores.GetRecorded(name)).ProbeAsync().ConfigureAwait(false);
            return null;
        }
        catch (CallFailedException cause) when (cause.FileStore is not null)
        {
            return cause.Message;
        }
    }
}
