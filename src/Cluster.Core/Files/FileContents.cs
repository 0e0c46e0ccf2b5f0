using System.Security.Cryptography;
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

    public FileContents(StoreAddress store)
    {
        Tables = new FileTables(store);
        Stores = new FileStores(Tables);
        Owners = new FileOwners(Tables);
        Sweeper = new FileSweeper(Tables, Stores, Owners);
    }

    public FileTables Tables { get; }

    public FileStores Stores { get; }

    public FileOwners Owners { get; }

    public FileSweeper Sweeper { get; }

    /// <summary>Whether all nodes read files outside the database. Until then new files go there.</summary>
    public Func<bool> MayLeaveDatabase { get; set; } = static () => true;

    /// <summary>Says that a download has found no object; null if none has.</summary>
    public string? MissingWarning { get; private set; }

    /// <summary>Stores the content of a new file.</summary>
    public Task AddAsync(string file, Stream content, long length, CancellationToken cancel) =>
        Stores.Preferred is GuardedFileStore other && MayLeaveDatabase()
            ? WriteObjectAsync(file, content, length, other, cancel)
            : Stores.Database.WriteAsync(file, content, length, cancel);

    /// <summary>
    /// Stores a file's content once more. Readers change to that copy when it is whole. One process at a time may call it.
    /// </summary>
    public async Task ReplaceAsync(string file, Stream content, long length, IFileStore target, CancellationToken cancel)
    {
        if (target is GuardedFileStore other)
        {
            await WriteObjectAsync(file, content, length, other, cancel).ConfigureAwait(false);
            return;
        }

        // The pending row keeps the sweeper from the new pieces. Those of a former stay or attempt go first.
        var unpend = new StoreStatement(
            $"DELETE FROM {Tables.Objects} WHERE file = @file AND store = @store", ("file", file), ("store", target.Name));
        await Tables.WriteAsync([unpend]).ConfigureAwait(false);
        await target.DeleteAsync(file, cancel).ConfigureAwait(false);
        var id = await BeginAsync(file, target).ConfigureAwait(false);
        await target.WriteAsync(file, content, length, cancel).ConfigureAwait(false);
        await Tables.WriteAsync([Retire(file, id), unpend]).ConfigureAwait(false);
    }

    /// <summary>
    /// A part of a file's content; null if it is gone. The stream throws <see cref="DownloadException"/> if it is cut short.
    /// </summary>
    public async Task<Stream?> OpenAsync(string file, long offset, long length, CancellationToken cancel)
    {
        var (key, store) = await LocateAsync(file).ConfigureAwait(false);
        if (await store.OpenAsync(key, offset, length, cancel).ConfigureAwait(false) is { } content)
            return new DownloadStream(content, length, store.Name);
        if (await ExistsAsync(file).ConfigureAwait(false))
            MissingWarning = $"The file store '{store.Name}' has lost the content of a file. actorcluster check lists such files.";
        return null;
    }

    /// <summary>Whether the file has not been deleted.</summary>
    public async Task<bool> ExistsAsync(string file) =>
        await Tables.ReadAsync($"SELECT 1 FROM {Tables.Files} WHERE id = @file", _ => true, ("file", file)).ConfigureAwait(false) is [_];

    public void Dispose()
    {
        Stores.Dispose();
        Tables.Dispose();
    }

    private async Task<(string Key, IFileStore Store)> LocateAsync(string file) => await Tables.ReadAsync(
        $"SELECT id, store FROM {Tables.Objects} WHERE file = @file AND state = {ObjectState.Current}",
        row => (Key: row.GetString(0), Store: row.GetString(1)), ("file", file)).ConfigureAwait(false) is [var found, ..]
        ? (found.Key, Stores.Named(found.Store))
        : (file, Stores.Database);

    private async Task WriteObjectAsync(string file, Stream content, long length, GuardedFileStore target, CancellationToken cancel)
    {
        await target.ProbeAsync().ConfigureAwait(false); // A store that never worked gets no row, which erasures would wait for.
        var id = await BeginAsync(file, target).ConfigureAwait(false);
        await target.WriteAsync(id, content, length, cancel).ConfigureAwait(false);
        var complete = $"UPDATE {Tables.Objects} SET state = {ObjectState.Current}, at = {Tables.Store.Sql.NowMs} WHERE {IsAwaited}";
        await Tables.WriteAsync([Retire(file, id), new(complete, ("id", id))]).ConfigureAwait(false);
        var stored = await Tables.ReadAsync(
            $"SELECT 1 FROM {Tables.Objects} WHERE id = @id AND state = {ObjectState.Current}",
            _ => true, ("id", id)).ConfigureAwait(false);
        if (!await ExistsAsync(file).ConfigureAwait(false)) await Sweeper.SweepFileAsync(file).ConfigureAwait(false);
        else if (stored is [])
            throw new HostException(HostFailure.StoreUnavailable, "The file was given up while it was being stored. Send it again.");
    }

    /// <summary>The condition for the pending object <c>@id</c>, while the sweeper leaves it alone.</summary>
    private string IsAwaited => $"id = @id AND state = {ObjectState.Pending} AND NOT {Tables.IsOlder("at", WriteMax)}";

    private StoreStatement Retire(string file, string successor) => new(
        $"""
        UPDATE {Tables.Objects} SET state = {ObjectState.Replaced}, at = {Tables.Store.Sql.NowMs}
        WHERE file = @file AND state = {ObjectState.Current} AND EXISTS (SELECT 1 FROM {Tables.Objects} WHERE {IsAwaited})
        """,
        ("file", file), ("id", successor));

    private async Task<string> BeginAsync(string file, IFileStore target)
    {
        var id = RandomNumberGenerator.GetHexString(32, lowercase: true);
        await Tables.WriteAsync(
            $"""
            INSERT INTO {Tables.Objects}(id, file, store, state, owner, at)
            VALUES(@id, @file, @store, {ObjectState.Pending}, @owner, {Tables.Store.Sql.NowMs})
            """,
            ("id", id), ("file", file), ("store", target.Name),
            ("owner", await Owners.ClaimAsync().ConfigureAwait(false))).ConfigureAwait(false);
        return id;
    }
}
