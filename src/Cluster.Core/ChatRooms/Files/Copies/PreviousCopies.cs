using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>The location of a copy of a file, other than the current content that the database refers to.</summary>
internal sealed record SpareCopy(StoredFile File, string Store, string Key);

/// <summary>Reads the copies that a move or a repair has left of a file. Not thread-safe.</summary>
/// <remarks>
/// A copy that cannot be read is skipped, and <see cref="DoubtAbout"/> then reports it. A failure of the database is
/// thrown.
/// </remarks>
internal sealed class PreviousCopies(FileContents contents)
{
    private readonly Dictionary<string, string> _doubts = [];

    /// <summary>Returns the expected hash of a file, or null if only its length is known.</summary>
    public Func<StoredFile, string?> ExpectedHash { get; init; } = static file => file.HasHash ? file.Sha256 : null;

    /// <summary>Whether a copy could not be read, so that another attempt may find more.</summary>
    public bool HasFailed => _doubts.Count > 0;

    /// <summary>Returns why one of a file's copies could not be read, or null.</summary>
    public string? DoubtAbout(StoredFile file) => _doubts.GetValueOrDefault(file.Id);

    /// <summary>Returns the state of a file's best previous copy. A damaged one counts as missing.</summary>
    public async Task<CopyState> InspectAsync(StoredFile file, CancellationToken cancel) =>
        await FindPreviousAsync(file, cancel).ConfigureAwait(false) is null
            ? StateWithoutIntact(file)
            : CopyState.Intact;

    /// <summary>Returns the state of one copy. A damaged one counts as missing.</summary>
    public async Task<CopyState> InspectAsync(SpareCopy copy, CancellationToken cancel) =>
        await IsIntactAsync(copy, cancel).ConfigureAwait(false) ? CopyState.Intact : StateWithoutIntact(copy.File);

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

    /// <summary>
    /// Passes the newest intact previous copy to a reader. Returns false if there is none, or if
    /// <see cref="TryReadAsync"/> fails.
    /// </summary>
    public async Task<bool> TryReadPreviousAsync(StoredFile file, Func<Stream, Task> read, CancellationToken cancel) =>
        await FindPreviousAsync(file, cancel).ConfigureAwait(false) is { } previous
        && await TryReadAsync(previous, read, cancel).ConfigureAwait(false);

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

    private Task<bool> IsIntactAsync(SpareCopy copy, CancellationToken cancel) =>
        TryReadAsync(copy, content => content.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel), cancel);

    private CopyState StateWithoutIntact(StoredFile file) =>
        _doubts.ContainsKey(file.Id) ? CopyState.Unreadable : CopyState.Missing;

    private void RecordUnreadable(SpareCopy copy, Exception cause) =>
        _doubts.TryAdd(copy.File.Id, $"Its copy in the store '{copy.Store}' cannot be read: {cause.Message}");
}
