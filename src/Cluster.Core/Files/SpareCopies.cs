using System.Runtime.CompilerServices;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>Where a store has a file, beside the content that the database names.</summary>
internal sealed record SpareCopy(StoredFile File, string Store, string Key);

/// <summary>
/// Finds other copies of lost or damaged files in the stores: those that a move has left, and unknown objects. For one caller at a time.
/// </summary>
/// <remarks>A copy that cannot be read is skipped, and becomes a doubt. A failure of the database is thrown.</remarks>
internal sealed class SpareCopies(FileContents contents)
{
    private readonly Dictionary<string, string> _doubts = [];
    private string? _doubtOfUnknown;
    private string? _doubtOfRestore;

    /// <summary>What a file should be; null if only its length is known.</summary>
    public Func<StoredFile, string?> HashOf { get; init; } = static file => file.HasHash ? file.Sha256 : null;

    /// <summary>For files without a hash, by their ids: the key of the unknown object that the operator has recognised.</summary>
    public IReadOnlyDictionary<string, string> Recognised { get; init; } = new Dictionary<string, string>();

    /// <summary>Whether a store or a copy could not be read, so that another attempt may find more.</summary>
    public bool HasFailed { get; private set; }

    /// <summary>Why a file for which nothing was found may still have a sound copy; null if it has none.</summary>
    public string? DoubtAbout(StoredFile file) =>
        (
            (string?[])
                [
                    _doubts.GetValueOrDefault(file.Id),
                    _doubtOfUnknown,
                    file.Store == DatabaseFileStore.Called ? _doubtOfRestore : null,
                ]
        )
            .OfType<string>()
            .ToList()
            is [_, ..] doubts
            ? string.Join(' ', doubts)
            : null;

    /// <summary>The newest former copy that opens, which is not read first.</summary>
    public async Task<DownloadStream?> OpenFormerAsync(
        StoredFile file,
        long offset,
        long length,
        CancellationToken cancel
    )
    {
        foreach (var copy in await FormerAsync(file).ConfigureAwait(false))
        {
            if (await TryOpenAsync(copy, offset, length, cancel).ConfigureAwait(false) is { } content)
                return content;
        }

        return null;
    }

    public async Task<bool> HasFormerAsync(StoredFile file, CancellationToken cancel)
    {
        await using var content = await OpenFormerAsync(file, 0, 1, cancel).ConfigureAwait(false);
        return content is not null;
    }

    /// <summary>The newest former copy that is whole and has the file's hash.</summary>
    public async Task<SpareCopy?> FindFormerAsync(StoredFile file, CancellationToken cancel)
    {
        foreach (var copy in await FormerAsync(file).ConfigureAwait(false))
        {
            if (await IsSoundAsync(copy, cancel).ConfigureAwait(false))
                return copy;
        }

        return null;
    }

    public Task<bool> IsSoundAsync(SpareCopy copy, CancellationToken cancel) =>
        TryReadAsync(copy, content => content.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel), cancel);

    /// <summary>Passes that copy to a reader. False if there is none, or as <see cref="TryReadAsync"/>.</summary>
    public async Task<bool> TryReadFormerAsync(StoredFile file, Func<Stream, Task> read, CancellationToken cancel) =>
        await FindFormerAsync(file, cancel).ConfigureAwait(false) is { } former
        && await TryReadAsync(former, read, cancel).ConfigureAwait(false);

    /// <summary>The objects without a row that are one of these files, as after <c>forget</c> or a restore.</summary>
    /// <remarks>One that has the length of a file without a hash is only a doubt, unless it is <see cref="Recognised"/>.</remarks>
    public async IAsyncEnumerable<SpareCopy> FindUnknownAsync(
        IReadOnlyList<StoredFile> files,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        if (files.Count == 0)
            yield break;
        var (byLength, longest) = (files.ToLookup(file => file.Bytes), files.Max(file => file.Bytes));
        if (await contents.Stores.WhyOneIsLackingAsync().ConfigureAwait(false) is { } why)
            NotSearched(why);
        if (await contents.Places.HasLeftFilesAsync().ConfigureAwait(false))
            _doubtOfRestore = StorePlaces.LeftFilesAdvice;
        foreach (var store in contents.Stores.Others)
        {
            Dictionary<string, SpareCopy> found = [];
            try
            {
                await foreach (var key in contents.Strays.WithoutRowAsync(store, cancel).ConfigureAwait(false))
                {
                    if (
                        await ReadUnknownAsync(store, key, longest + 1, cancel).ConfigureAwait(false)
                        is not var (hash, bytes)
                    )
                        continue;
                    foreach (var copy in byLength[bytes].Select(file => new SpareCopy(file, store.Name, key)))
                    {
                        if (Is(copy, hash))
                            found.TryAdd(copy.File.Id, copy);
                    }

                    if (found.Count == files.Count)
                        break;
                }
            }
            catch (HostException cause) when (cause.FileStore is not null)
            {
                HasFailed = true;
                NotSearched(cause.Message);
            }

            foreach (var copy in found.Values)
                yield return copy;
        }

        void NotSearched(string cause) => _doubtOfUnknown ??= $"Unknown objects were not searched for it: {cause}";
    }

    /// <summary>The hashes and lengths of the objects without a row that can be read.</summary>
    /// <exception cref="HostException">A store has failed.</exception>
    public async Task<List<(string Sha256, long Bytes)>> DescribeUnknownAsync(CancellationToken cancel)
    {
        List<(string, long)> objects = [];
        var tables = contents.Tables;
        var longest = await tables
            .ReadAsync($"SELECT coalesce(max(bytes), 0) FROM {tables.Files}", row => row.GetInt64(0))
            .ConfigureAwait(false);
        foreach (var store in contents.Stores.Others.Where(_ => longest is [> 0]))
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

    /// <summary>Passes a copy to a reader. False if it is gone, damaged or unreadable; the reader may then have got a part.</summary>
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
                Doubt(copy, cause);
            return false;
        }
    }

    /// <summary>Makes a copy that was found sound the file's content, in that store. False if it can no longer be read.</summary>
    public async Task<bool> TryPutBackAsync(SpareCopy copy, IFileStore target, CancellationToken cancel)
    {
        var file = copy.File;
        if (copy.Store != DatabaseFileStore.Called || target is not DatabaseFileStore)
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
    /// Where a file was before it was moved or put back, the newest first. Then its pending objects, which may have been finished
    /// after the moment to which the database was restored. The copies may be gone.
    /// </summary>
    private async Task<List<SpareCopy>> FormerAsync(StoredFile file)
    {
        var objects = await contents
            .Tables.ReadAsync(
                $"""
                SELECT store, id, state = {ObjectState.Pending} FROM {contents.Tables.Objects}
                WHERE file = @file AND state <> {ObjectState.Current} AND store <> '{DatabaseFileStore.Called}' ORDER BY at DESC
                """,
                row => (Copy: new SpareCopy(file, row.GetString(0), row.GetString(1)), IsPending: row.GetBoolean(2)),
                ("file", file.Id)
            )
            .ConfigureAwait(false);
        if (file.Store != DatabaseFileStore.Called)
            objects.Add((new(file, DatabaseFileStore.Called, file.Id), IsPending: false));
        return [.. objects.OrderBy(found => found.IsPending).Select(found => found.Copy)];
    }

    /// <summary>Whether an unknown object that has a file's length is that file.</summary>
    private bool Is(SpareCopy copy, string hash)
    {
        var id = copy.File.Id;
        if (HashOf(copy.File) is { } wanted)
            return hash == wanted;
        if (Recognised.GetValueOrDefault(id) == copy.Key)
            return true;
        _doubts.TryAdd(
            id,
            $"It has no hash, and the unknown object {copy.Key} in the store '{copy.Store}' has its length. Look at that. "
                + $"If it is the file, run put-back with --take {id}={copy.Key}."
        );
        return false;
    }

    /// <summary>Reads at most that length. Null for an object that is gone or cannot be read.</summary>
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
        catch (Exception cause) when (cause is DownloadException or HostException { IsOfOneObject: true })
        {
            HasFailed = true;
            _doubtOfUnknown ??= $"The unknown object {key} may be it: {cause.Message}";
            return null;
        }
    }

    private async Task<DownloadStream?> TryOpenAsync(SpareCopy copy, long offset, long length, CancellationToken cancel)
    {
        try
        {
            var content = await contents
                .Stores.Recorded(copy.Store)
                .OpenAsync(copy.Key, offset, length, cancel)
                .ConfigureAwait(false);
            var sha256 = length == copy.File.Bytes ? HashOf(copy.File) : null;
            return content is null ? null : new DownloadStream(content, length, copy.Store, sha256 ?? "");
        }
        catch (HostException cause) when (cause.FileStore is not null)
        {
            Doubt(copy, cause);
            return null;
        }
    }

    private void Doubt(SpareCopy copy, Exception cause)
    {
        HasFailed = true;
        _doubts.TryAdd(copy.File.Id, $"Its copy in the store '{copy.Store}' cannot be read: {cause.Message}");
    }
}
