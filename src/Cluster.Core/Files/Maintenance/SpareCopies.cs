using System.Runtime.CompilerServices;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>The location of a copy of a file, other than the current content that the database refers to.</summary>
internal sealed record SpareCopy(StoredFile File, string Store, string Key);

/// <summary>
/// Finds other copies of lost or damaged files: the previous copies that a move has left, and objects that the database
/// does not know. Not thread-safe.
/// </summary>
/// <remarks>
/// A copy that cannot be read is skipped, and <see cref="DescribePossibleCopy"/> then reports it. A failure of the
/// database is thrown.
/// </remarks>
internal sealed class SpareCopies(FileContents contents)
{
    // A "doubt" is a message that says why an intact copy may exist although none was found. It applies to one file, to
    // all files (unknown objects were not searched), or to the files that a restore lacked.
    private readonly Dictionary<string, string> _doubtsByFile = [];
    private string? _unknownObjectsDoubt;
    private string? _restoreDoubt;

    /// <summary>Returns the expected hash of a file, or null if only its length is known.</summary>
    public Func<StoredFile, string?> ExpectedHash { get; init; } = static file => file.HasHash ? file.Sha256 : null;

    /// <summary>
    /// Maps the id of a file without a hash to the key of the unknown object that the operator has identified as its
    /// content.
    /// </summary>
    public IReadOnlyDictionary<string, string> IdentifiedKeys { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether a store or a copy could not be read, so that another attempt may find more.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>
    /// Returns why a file for which no copy was found may still have an intact one, or null if it has none.
    /// </summary>
    public string? DescribePossibleCopy(StoredFile file)
    {
        string?[] candidates =
        [
            _doubtsByFile.GetValueOrDefault(file.Id),
            _unknownObjectsDoubt,
            file.Store == DatabaseFileStore.StoreName ? _restoreDoubt : null,
        ];
        var reasons = candidates.OfType<string>().ToList();
        return reasons.Count > 0 ? string.Join(' ', reasons) : null;
    }

    /// <summary>
    /// Opens the newest previous copy that can be opened, without verifying it first. Returns null if there is none.
    /// </summary>
    public async Task<DownloadStream?> OpenPreviousAsync(
        StoredFile file,
        long offset,
        long length,
        CancellationToken cancel
    )
    {
        foreach (var copy in await ListPreviousAsync(file).ConfigureAwait(false))
        {
            if (await TryOpenAsync(copy, offset, length, cancel).ConfigureAwait(false) is { } content)
                return content;
        }

        return null;
    }

    public async Task<bool> HasPreviousAsync(StoredFile file, CancellationToken cancel)
    {
        await using var content = await OpenPreviousAsync(file, 0, 1, cancel).ConfigureAwait(false);
        return content is not null;
    }

    /// <summary>Returns the newest previous copy that is complete and has the file's hash, or null.</summary>
    public async Task<SpareCopy?> FindPreviousAsync(StoredFile file, CancellationToken cancel)
    {
        foreach (var copy in await ListPreviousAsync(file).ConfigureAwait(false))
        {
            if (await IsIntactAsync(copy, cancel).ConfigureAwait(false))
                return copy;
        }

        return null;
    }

    public Task<bool> IsIntactAsync(SpareCopy copy, CancellationToken cancel) =>
        TryReadAsync(copy, content => content.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel), cancel);

    /// <summary>
    /// Passes the newest intact previous copy to a reader. Returns false if there is none, or if
    /// <see cref="TryReadAsync"/> fails.
    /// </summary>
    public async Task<bool> TryReadPreviousAsync(StoredFile file, Func<Stream, Task> read, CancellationToken cancel) =>
        await FindPreviousAsync(file, cancel).ConfigureAwait(false) is { } previous
        && await TryReadAsync(previous, read, cancel).ConfigureAwait(false);

    /// <summary>
    /// Finds objects without a row whose content is one of the given files. An object loses its row through
    /// <c>actorcluster files forget</c>, or when the database is restored to a time before the object was written.
    /// </summary>
    /// <remarks>
    /// For a file without a hash, an object of the same length is only reported by <see cref="DescribePossibleCopy"/>,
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
        if (await contents.Stores.FindUnavailableReasonAsync().ConfigureAwait(false) is { } reason)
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

    /// <summary>
    /// Passes a copy to a reader. Returns false if the copy is missing, damaged or unreadable; the reader may then have
    /// received a part of it.
    /// </summary>
    public async Task<bool> TryReadAsync(SpareCopy copy, Func<Stream, Task> read, CancellationToken cancel)
    {
        await using var content = await TryOpenAsync(copy, 0, copy.File.Bytes, cancel).ConfigureAwait(false);
        if (content is null)
            return false;
        try
        {
            await read(content).ConfigureAwait(false);
            return true;
        }
        catch (DownloadException cause)
        {
            if (cause.InnerException is not null)
                RecordUnreadable(copy, cause);
            return false;
        }
    }

    /// <summary>
    /// Makes a verified copy the file's current content in the target store. Returns false if the copy can no longer be
    /// read.
    /// </summary>
    public async Task<bool> TryPutBackAsync(SpareCopy copy, IFileStore target, CancellationToken cancel)
    {
        var file = copy.File;
        if (copy.Store != DatabaseFileStore.StoreName || target is not DatabaseFileStore)
        {
            return await TryReadAsync(
                    copy,
                    content => contents.ReplaceAsync(file.Id, content, file.Bytes, target, cancel),
                    cancel
                )
                .ConfigureAwait(false);
        }

        await contents.ReturnToPiecesAsync(file.Id).ConfigureAwait(false);
        return true;
    }

    /// <summary>
    /// Lists where a file was before it was moved or put back, the newest copy first. Its pending objects follow,
    /// because they may have been completed after the point in time to which the database was restored. The listed
    /// copies may no longer exist.
    /// </summary>
    private async Task<List<SpareCopy>> ListPreviousAsync(StoredFile file)
    {
        var objects = await contents
            .Tables.ReadAsync(
                $"""
                SELECT store, id, state = {ObjectState.Pending} FROM {contents.Tables.Objects}
                WHERE file = @file AND state <> {ObjectState.Current} AND store <> '{DatabaseFileStore.StoreName}'
                ORDER BY at DESC
                """,
                row => (Copy: new SpareCopy(file, row.GetString(0), row.GetString(1)), IsPending: row.GetBoolean(2)),
                ("file", file.Id)
            )
            .ConfigureAwait(false);
        if (file.Store != DatabaseFileStore.StoreName)
            objects.Add((new(file, DatabaseFileStore.StoreName, file.Id), IsPending: false));
        return [.. objects.OrderBy(found => found.IsPending).Select(found => found.Copy)];
    }

    /// <summary>Returns whether an unknown object that has the length of a file is that file's content.</summary>
    private bool IsContentOfFile(SpareCopy copy, string hash)
    {
        var id = copy.File.Id;
        if (ExpectedHash(copy.File) is { } wanted)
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

    private async Task<DownloadStream?> TryOpenAsync(SpareCopy copy, long offset, long length, CancellationToken cancel)
    {
        try
        {
            var content = await contents
                .Stores.GetRecorded(copy.Store)
                .OpenAsync(copy.Key, offset, length, cancel)
                .ConfigureAwait(false);
            var sha256 = length == copy.File.Bytes ? ExpectedHash(copy.File) : null;
            return content is null ? null : new DownloadStream(content, length, copy.Store, sha256 ?? "");
        }
        catch (CallFailedException cause) when (cause.FileStore is not null)
        {
            RecordUnreadable(copy, cause);
            return null;
        }
    }

    private void RecordUnreadable(SpareCopy copy, Exception cause)
    {
        HasFailed = true;
        _doubtsByFile.TryAdd(copy.File.Id, $"Its copy in the store '{copy.Store}' cannot be read: {cause.Message}");
    }
}
