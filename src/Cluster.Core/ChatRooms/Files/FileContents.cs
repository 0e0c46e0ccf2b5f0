using System.Security.Cryptography;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Writes and reads the content of a file in whichever file store has it, and gives access to the other file services.
/// Thread-safe.
/// </summary>
/// <remarks>
/// A file's content is either a series of <i>pieces</i> in the database, or an <i>object</i> in another file store. An
/// object's row is inserted before the object is written, and is deleted after the object is deleted, so a crash leaves
/// nothing that <see cref="FileSweeper"/> cannot find. Calls throw <see cref="CallFailedException"/> if the database or
/// a file store fails.
/// </remarks>
internal sealed class FileContents : IDisposable
{
    /// <summary>The longest time that a write may take. A pending object that is older counts as abandoned.</summary>
    public static readonly TimeSpan MaxWriteDuration = TimeSpan.FromHours(20);

    /// <summary>The error for an upload whose pending object was given up before its write completed.</summary>
    public const string AbandonedUploadMessage =
        "The upload was abandoned while the file was being stored. Send the file again.";

    public FileContents(StoreAddress store)
    {
        Tables = new FileTables(store);
        Owners = new FileOwners(Tables);
        Stores = new FileStores(Tables, Owners);
        Locations = new FileStoreLocations(Tables, Stores);
        Strays = new StrayObjects(Tables, Stores, Owners);
        Sweeper = new FileSweeper(this, Tables, Stores, Owners);
    }

    public FileTables Tables { get; }

    public FileStores Stores { get; }

    public FileStoreLocations Locations { get; }

    public FileOwners Owners { get; }

    public FileSweeper Sweeper { get; }

    public StrayObjects Strays { get; }

    public LostFiles Lost { get; } = new();

    /// <summary>
    /// Stores the content of a new file. Returns the statement that records its hash, which the caller includes in the
    /// commit that completes the file.
    /// </summary>
    public async Task<StoreStatement> AddAsync(string file, Stream content, long length, CancellationToken cancel)
    {
        var checksums = new PieceChecksums();
        await using var hashed = new HashingStream(content, checksums);

        // FindReadOnlyReasonAsync probes the store, so a store that has never worked throws here, before an object row
        // is inserted for it. Such a row would block a later erasure of the uploading user, because an erasure waits
        // until each of the user's objects has been deleted from its store.
        if (
            Stores.Preferred is GuardedFileStore external
            && await external.FindReadOnlyReasonAsync().ConfigureAwait(false) is null
        )
        {
            await WriteObjectAsync(file, hashed, length, external, cancel).ConfigureAwait(false);
        }
        else
        {
            await Stores.Database.WriteAsync(file, hashed, length, cancel).ConfigureAwait(false);
        }

        return new(
            $"""
            INSERT INTO {Tables.Hashes}(file, sha256, checksums)
            SELECT id, @sha256, @checksums FROM {Tables.Files} WHERE id = @file ON CONFLICT DO NOTHING
            """,
            ("file", file),
            ("sha256", hashed.Sha256),
            ("checksums", checksums.ToArray())
        );
    }

    /// <summary>
    /// Returns the key and store of a file's current content, or an empty list if the file is deleted.
    /// </summary>
    public async Task<List<(string Key, StoredFile File)>> LocateAsync(string file) =>
        await Tables
            .ReadAsync(
                $"""
                SELECT {await StoredFile.ColumnsAsync(Tables).ConfigureAwait(false)}, coalesce(o.id, f.id)
                FROM {Tables.FilesWithObjects} WHERE f.id = @file
                """,
                row => (row.GetString(row.FieldCount - 1), StoredFile.Read(row)),
                ("file", file)
            )
            .ConfigureAwait(false);

    /// <summary>
    /// Opens a byte range of a file's content. If the content is missing, it records the file in <see cref="Lost"/>.
    /// </summary>
    /// <returns>
    /// Null if the content is missing. The stream throws <see cref="DownloadException"/> if the content is truncated,
    /// or if the range is the whole file and its hash does not match.
    /// </returns>
    public async Task<DownloadStream?> OpenAsync(
        string key,
        StoredFile stored,
        long offset,
        long length,
        CancellationToken cancel
    )
    {
        var store = Stores.GetRecorded(stored.Store);
        if (await store.OpenAsync(key, offset, length, cancel).ConfigureAwait(false) is { } content)
        {
            var sha256 = length == stored.Bytes ? stored.Sha256 : "";
            return new DownloadStream(content, length, store.Name, sha256, onLoss: () => Lost.Add(stored, key))
            {
                OnReadFailure = cause => (store as GuardedFileStore)?.RecordReadFailure(key, cause),
            };
        }

        if (await IsLiveAsync(stored.Id).ConfigureAwait(false))
            Lost.Add(stored, key);
        return null;
    }

    /// <summary>Passes a file's content to a reader, for bulk work that must continue after a bad file.</summary>
    /// <returns>The reason why the content cannot be read, or null if it was read or the file is deleted.</returns>
    /// <exception cref="CallFailedException">The database or the whole file store failed.</exception>
    public async Task<CopyFault?> TryReadAsync(
        StoredFile file,
        long offset,
        Func<Stream, Task> read,
        CancellationToken cancel
    )
    {
        var problem = CopyFault.Missing(file);
        try
        {
            if (await LocateAsync(file.Id).ConfigureAwait(false) is not [var (key, current), ..])
                return null;
            await using var content = await OpenAsync(key, current, offset, file.Bytes - offset, cancel)
                .ConfigureAwait(false);
            if (content is not null)
            {
                await read(content).ConfigureAwait(false);
                return null;
            }
        }
        catch (CallFailedException cause) when (cause.AffectsOneObjectOnly)
        {
            problem = CopyFault.Unreadable(file, cause);
        }
        catch (DownloadException cause)
        {
            if (cause.InnerException is CallFailedException databaseError)
                throw databaseError;
            if (Stores.Get(file.Store) is GuardedFileStore external)
                await external.ProbeAsync().ConfigureAwait(false);
            if (cause.InnerException is not null)
                problem = CopyFault.Unreadable(file, cause);
            if (cause.IsDamage)
                problem = CopyFault.Damaged(file);
        }

        return await IsLiveAsync(file.Id).ConfigureAwait(false) ? problem : null;
    }

    /// <summary>
    /// Checks that a file's content exists by reading its last byte. For a file in the database, it also checks that no
    /// piece is missing.
    /// </summary>
    /// <inheritdoc cref="TryReadAsync" path="/returns|/exception" />
    public Task<CopyFault?> CheckAsync(StoredFile file, CancellationToken cancel) =>
        TryReadAsync(
            file,
            file.Bytes - 1,
            async end =>
            {
                await end.ReadExactlyAsync(new byte[1], cancel).ConfigureAwait(false);
                if (
                    file.Store == DatabaseFileStore.StoreName
                    && await Stores.Database.HasGapAsync(file.Id, file.Bytes).ConfigureAwait(false)
                )
                    throw new DownloadException("A piece is missing.");
            },
            cancel
        );

    /// <summary>
    /// Reads a whole file and compares it with its hash. For a file without a hash, it only calls
    /// <see cref="CheckAsync"/>.
    /// </summary>
    /// <inheritdoc cref="TryReadAsync" path="/returns|/exception" />
    public Task<CopyFault?> VerifyAsync(StoredFile file, CancellationToken cancel) =>
        file.HasHash ? ReadWholeAsync(file, cancel) : CheckAsync(file, cancel);

    /// <summary>Reads a whole file, and compares it with its hash if it has one.</summary>
    /// <inheritdoc cref="TryReadAsync" path="/returns|/exception" />
    public Task<CopyFault?> ReadWholeAsync(StoredFile file, CancellationToken cancel) =>
        TryReadAsync(file, 0, content => content.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel), cancel);

    /// <summary>Returns whether the file has a row that meets the SQL condition.</summary>
    public async Task<bool> ExistsAsync(string file, string condition = "TRUE") =>
        await Tables
            .ReadAsync($"SELECT 1 FROM {Tables.Files} WHERE id = @file AND {condition}", _ => true, ("file", file))
            .ConfigureAwait(false)
            is [_];

    /// <summary>
    /// Returns whether the file is completely uploaded, and no erasure has begun to remove it. Otherwise the file has
    /// no row, or its column <c>message</c> is negative.
    /// </summary>
    public Task<bool> IsLiveAsync(string file) => ExistsAsync(file, "message >= 0");

    public void Dispose()
    {
        Stores.Dispose();
        Tables.Dispose();
    }

    /// <summary>Writes an object, and makes it the file's current content once it is complete.</summary>
    public async Task WriteObjectAsync(
        string file,
        Stream content,
        long length,
        GuardedFileStore target,
        CancellationToken cancel
    )
    {
        var id = await InsertPendingAsync(file, target).ConfigureAwait(false);
        try
        {
            await target.WriteAsync(id, content, length, cancel).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is not UploadException)
        {
            // Delete the partial object at once, because the write may have failed on a full disk, which that object
            // would keep full. If this deletion fails too, the sweeper finds the object by its pending row.
            await target.DeleteAsync(id, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        var complete = $"""
            UPDATE {Tables.Objects} SET state = {ObjectState.Current}, at = {Tables.Store.Sql.NowMs}
            WHERE {IsPendingCondition}
            """;
        await Tables.WriteAsync([MarkReplaced(file, id), new(complete, ("id", id))]).ConfigureAwait(false);
        var stored = await Tables
            .ReadAsync(
                $"SELECT 1 FROM {Tables.Objects} WHERE id = @id AND state = {ObjectState.Current}",
                _ => true,
                ("id", id)
            )
            .ConfigureAwait(false);
        if (!await ExistsAsync(file).ConfigureAwait(false))
            await Sweeper.SweepFileAsync(file).ConfigureAwait(false);
        else if (stored is [])
            throw new CallFailedException(CallFailure.StoreUnavailable, AbandonedUploadMessage);
    }

    /// <summary>
    /// The SQL condition that the object <c>@id</c> is pending, and too recent for the sweeper to delete it.
    /// </summary>
    private string IsPendingCondition =>
        $"id = @id AND state = {ObjectState.Pending} AND NOT {Tables.IsOlder("at", MaxWriteDuration)}";

    /// <summary>
    /// Returns the statement that marks a file's current object as replaced, provided that the successor is still
    /// pending.
    /// </summary>
    public StoreStatement MarkReplaced(string file, string successor) =>
        new(
            $"""
            UPDATE {Tables.Objects} SET state = {ObjectState.Replaced}, at = {Tables.Store.Sql.NowMs}
            WHERE file = @file AND state = {ObjectState.Current}
                AND EXISTS (SELECT 1 FROM {Tables.Objects} WHERE {IsPendingCondition})
            """,
            ("file", file),
            ("id", successor)
        );

    /// <summary>Inserts the row of a new pending object, and returns the object's id.</summary>
    public async Task<string> InsertPendingAsync(string file, IFileStore target)
    {
        var id = RandomNumberGenerator.GetHexString(32, lowercase: true);
        await Tables
            .WriteAsync(
                $"""
                INSERT INTO {Tables.Objects}(id, file, store, state, owner, at)
                VALUES(@id, @file, @store, {ObjectState.Pending}, @owner, {Tables.Store.Sql.NowMs})
                """,
                ("id", id),
                ("file", file),
                ("store", target.Name),
                ("owner", await Owners.ClaimAsync().ConfigureAwait(false))
            )
            .ConfigureAwait(false);
        return id;
    }
}
