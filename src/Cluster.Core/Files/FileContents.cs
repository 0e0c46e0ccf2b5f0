using System.Security.Cryptography;
using ActorCluster.Common;
using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>Writes and reads a file's content, in whichever store it is. Thread-safe.</summary>
/// <remarks>
/// An object gets its row before it is written, and loses it after it is deleted, so a crash leaves nothing that
/// <see cref="FileSweeper"/> cannot find. Calls throw <see cref="HostException"/> if the database or a store fails.
/// </remarks>
internal sealed class FileContents : IDisposable
{
    /// <summary>No write takes longer, so an older pending object is abandoned.</summary>
    public static readonly TimeSpan WriteMax = TimeSpan.FromHours(20);

    public const string GivenUp = "The file was given up while it was being stored. Send it again.";

    public FileContents(StoreAddress store)
    {
        Tables = new FileTables(store);
        Owners = new FileOwners(Tables);
        Stores = new FileStores(Tables, Owners);
        Places = new StorePlaces(Tables, Stores);
        Strays = new StrayObjects(Tables, Stores, Owners);
        Sweeper = new FileSweeper(this, Tables, Stores, Owners);
    }

    public FileTables Tables { get; }

    public FileStores Stores { get; }

    public StorePlaces Places { get; }

    public FileOwners Owners { get; }

    public FileSweeper Sweeper { get; }

    public StrayObjects Strays { get; }

    public LostFiles Lost { get; } = new();

    /// <summary>Whether all nodes read files outside the database. Until then new files go there.</summary>
    public Func<bool> MayLeaveDatabase { get; set; } = static () => true;

    /// <summary>Stores the content of a new file. Returns the statement that records its hash, for the commit that completes it.</summary>
    public async Task<StoreStatement> AddAsync(string file, Stream content, long length, CancellationToken cancel)
    {
        var checksums = new PieceChecksums();
        await using var hashed = new HashingStream(content, checksums);

        // A store that never worked throws here, and so gets no row, which erasures would wait for.
        await (
            Stores.Preferred is GuardedFileStore other
            && MayLeaveDatabase()
            && await other.WhyNoChangeAsync().ConfigureAwait(false) is null
                ? WriteObjectAsync(file, hashed, length, other, cancel)
                : Stores.Database.WriteAsync(file, hashed, length, cancel)
        ).ConfigureAwait(false);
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
    /// Stores a file's content once more. Readers change to that copy when it is whole. One process at a time may call it.
    /// </summary>
    public async Task ReplaceAsync(
        string file,
        Stream content,
        long length,
        IFileStore target,
        CancellationToken cancel
    )
    {
        if (target is GuardedFileStore other)
        {
            await other.ExpectChangeableAsync().ConfigureAwait(false);
            try
            {
                await WriteObjectAsync(file, content, length, other, cancel).ConfigureAwait(false);
            }
            catch (HostException cause)
            {
                // A deletion aborts the write of its file, which is no failure of the store.
                if (!await IsWantedAsync(file).ConfigureAwait(false))
                    return;
                if (cause.FileStore != other.Name)
                    throw;
                throw HostException.OfFileStore(
                    other.Name,
                    $"{cause.Message} It was given the file {file} of {ByteSize.Describe(length)}.",
                    cause.IsOfOneObject
                );
            }

            return;
        }

        // The pending row keeps the sweeper from the new pieces. Those of a former stay or attempt go first.
        var unpend = new StoreStatement(
            $"DELETE FROM {Tables.Objects} WHERE file = @file AND store = @store",
            ("file", file),
            ("store", target.Name)
        );
        await Tables.WriteAsync([unpend]).ConfigureAwait(false);
        await target.DeleteAsync(file, cancel).ConfigureAwait(false);
        var id = await BeginAsync(file, target).ConfigureAwait(false);
        await target.WriteAsync(file, content, length, cancel).ConfigureAwait(false);
        await Tables.WriteAsync([Retire(file, id), unpend]).ConfigureAwait(false);
        if (!await ExistsAsync(file).ConfigureAwait(false))
            await target.DeleteAsync(file, cancel).ConfigureAwait(false);
    }

    /// <summary>Makes what the database has of a file its content again, and its object a former copy.</summary>
    public Task ReturnToPiecesAsync(string file) =>
        Tables.WriteAsync(
            $"""
            UPDATE {Tables.Objects} SET state = {ObjectState.Replaced}, at = {Tables.Store.Sql.NowMs}
            WHERE file = @file AND state = {ObjectState.Current}
            """,
            ("file", file)
        );

    /// <summary>Where a file's content is now; empty if the file is gone.</summary>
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

    /// <returns>
    /// A part of a file's content; null if it is gone. The stream throws <see cref="DownloadException"/> if it is cut short, or if
    /// it is the whole file and that is damaged.
    /// </returns>
    public async Task<DownloadStream?> OpenAsync(
        string key,
        StoredFile stored,
        long offset,
        long length,
        CancellationToken cancel
    )
    {
        var store = Stores.Recorded(stored.Store);
        if (await store.OpenAsync(key, offset, length, cancel).ConfigureAwait(false) is { } content)
        {
            var sha256 = length == stored.Bytes ? stored.Sha256 : "";
            return new DownloadStream(content, length, store.Name, sha256, lost: () => Lost.Add(stored, key))
            {
                BrokeOff = cause => (store as GuardedFileStore)?.BrokeOff(key, cause),
            };
        }

        if (await IsWantedAsync(stored.Id).ConfigureAwait(false))
            Lost.Add(stored, key);
        return null;
    }

    /// <summary>Passes a file's content to a reader, for work that must go on after one bad file.</summary>
    /// <returns>Why the content cannot be read; null if it was, or if the file has been deleted.</returns>
    /// <exception cref="HostException">The database or the whole store has failed.</exception>
    public async Task<string?> TryReadAsync(
        StoredFile file,
        long offset,
        Func<Stream, Task> read,
        CancellationToken cancel
    )
    {
        var problem = file.Lost;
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
        catch (HostException cause) when (cause.IsOfOneObject)
        {
            problem = $"The file {file.Id} cannot be read. {cause.Message}";
        }
        catch (DownloadException cause)
        {
            if (cause.InnerException is HostException ofDatabase)
                throw ofDatabase;
            if (Stores.Named(file.Store) is GuardedFileStore other)
                await other.ProbeAsync().ConfigureAwait(false);
            if (cause.InnerException is not null)
                problem = $"The file {file.Id} cannot be read. {cause.Message}";
            if (cause.IsDamage)
                problem = file.Damaged;
        }

        return await IsWantedAsync(file.Id).ConfigureAwait(false) ? problem : null;
    }

    /// <summary>Reads a file's last byte. In the database, it also adds up its pieces.</summary>
    /// <inheritdoc cref="TryReadAsync" path="/returns|/exception" />
    public Task<string?> CheckAsync(StoredFile file, CancellationToken cancel) =>
        TryReadAsync(
            file,
            file.Bytes - 1,
            async end =>
            {
                await end.ReadExactlyAsync(new byte[1], cancel).ConfigureAwait(false);
                if (
                    file.Store == DatabaseFileStore.Called
                    && await Stores.Database.HasGapAsync(file.Id, file.Bytes).ConfigureAwait(false)
                )
                    throw new DownloadException("A piece is missing.");
            },
            cancel
        );

    /// <summary>Reads a whole file, and so compares it with its hash. Of a file without one, it reads the last byte.</summary>
    /// <inheritdoc cref="TryReadAsync" path="/returns|/exception" />
    public Task<string?> CompareAsync(StoredFile file, CancellationToken cancel) =>
        file.HasHash ? ReadWholeAsync(file, cancel) : CheckAsync(file, cancel);

    /// <inheritdoc cref="TryReadAsync" path="/returns|/exception" />
    public Task<string?> ReadWholeAsync(StoredFile file, CancellationToken cancel) =>
        TryReadAsync(file, 0, content => content.CopyToAsync(Stream.Null, ForwardStream.PieceBytes, cancel), cancel);

    /// <summary>Whether the file has not been deleted.</summary>
    public async Task<bool> ExistsAsync(string file, string condition = "TRUE") =>
        await Tables
            .ReadAsync($"SELECT 1 FROM {Tables.Files} WHERE id = @file AND {condition}", _ => true, ("file", file))
            .ConfigureAwait(false)
            is [_];

    /// <summary>Whether it is whole, and no erasure has begun to take it.</summary>
    public Task<bool> IsWantedAsync(string file) => ExistsAsync(file, "message >= 0");

    public void Dispose()
    {
        Stores.Dispose();
        Tables.Dispose();
    }

    private async Task WriteObjectAsync(
        string file,
        Stream content,
        long length,
        GuardedFileStore target,
        CancellationToken cancel
    )
    {
        var id = await BeginAsync(file, target).ConfigureAwait(false);
        try
        {
            await target.WriteAsync(id, content, length, cancel).ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is not UploadException)
        {
            // Half a file must not keep a full share full. If this fails too, the pending row leads the sweeper to it.
            await target.DeleteAsync(id, cancel).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            throw;
        }

        var complete =
            $"UPDATE {Tables.Objects} SET state = {ObjectState.Current}, at = {Tables.Store.Sql.NowMs} WHERE {IsAwaited}";
        await Tables.WriteAsync([Retire(file, id), new(complete, ("id", id))]).ConfigureAwait(false);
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
            throw new HostException(HostFailure.StoreUnavailable, GivenUp);
    }

    /// <summary>The condition for the pending object <c>@id</c>, while the sweeper leaves it alone.</summary>
    private string IsAwaited => $"id = @id AND state = {ObjectState.Pending} AND NOT {Tables.IsOlder("at", WriteMax)}";

    private StoreStatement Retire(string file, string successor) =>
        new(
            $"""
            UPDATE {Tables.Objects} SET state = {ObjectState.Replaced}, at = {Tables.Store.Sql.NowMs}
            WHERE file = @file AND state = {ObjectState.Current} AND EXISTS (SELECT 1 FROM {Tables.Objects} WHERE {IsAwaited})
            """,
            ("file", file),
            ("id", successor)
        );

    private async Task<string> BeginAsync(string file, IFileStore target)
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
