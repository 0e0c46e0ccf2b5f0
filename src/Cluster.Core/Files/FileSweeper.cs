using ActorCluster.Entities;
using ActorCluster.Storage;

namespace ActorCluster.Files;

/// <summary>
/// Deletes contents that no file needs. Removing a file's row is thus what queues their deletion. Several nodes may run it.
/// </summary>
internal sealed class FileSweeper(FileTables tables, FileStores stores, FileOwners owners)
{
    /// <summary>After a move, downloads that have begun get so long to finish.</summary>
    private static readonly TimeSpan s_formerKeptFor = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan s_abandonedAfter = FileContents.WriteMax + TimeSpan.FromHours(4);

    private string IsOfNoFile => $"NOT EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = o.file)";

    /// <summary>Deletes the content of a file whose row is gone.</summary>
    /// <exception cref="HostException">The database or a store has failed; <see cref="SweepAsync"/> does the rest.</exception>
    public async Task SweepFileAsync(string file)
    {
        await stores.Database.DeleteAsync(file, default).ConfigureAwait(false);
        if (await tables.HasHashesAsync().ConfigureAwait(false)) await DeleteHashesAsync([file]).ConfigureAwait(false);
        await DeleteObjectsAsync($"o.file = @file AND {IsOfNoFile}", [("file", file)], default).ConfigureAwait(false);
    }

    /// <summary>Deletes all that is due. A store or an object that fails does not hold up the others.</summary>
    /// <exception cref="HostException">Something is left.</exception>
    public async Task SweepAsync(CancellationToken stop)
    {
        var pieces = $"""
            SELECT DISTINCT p.file FROM {tables.Pieces} p
            WHERE p.file > @after AND (
                NOT EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = p.file)
                OR EXISTS (
                    SELECT 1 FROM {tables.Objects} o
                    WHERE o.file = p.file AND o.state = {ObjectState.Current} AND {tables.IsOlder("o.at", s_formerKeptFor)}))
            """;
        await foreach (var file in tables.EachAsync(pieces, row => row.GetString(0)).ConfigureAwait(false))
            await stores.Database.DeleteAsync(file, stop).ConfigureAwait(false);
        var hashes = tables.EachAsync($"SELECT file FROM {tables.Hashes} o WHERE file > @after AND {IsOfNoFile}", row => row.GetString(0));
        await foreach (var files in hashes.Chunk(FileTables.PageSize).ConfigureAwait(false))
            await DeleteHashesAsync(files).ConfigureAwait(false);
        var isDue = $"""
            ({IsOfNoFile}
                OR (o.state = {ObjectState.Replaced} AND {tables.IsOlder("o.at", s_formerKeptFor)})
                OR (o.state = {ObjectState.Pending} AND {tables.IsOlder("o.at", s_abandonedAfter)}))
            """;
        await DeleteObjectsAsync(isDue, [], stop).ConfigureAwait(false);
    }

    /// <summary>Deletes the objects of a user's files, while their rows still say whose they are.</summary>
    /// <inheritdoc cref="SweepAsync" path="/exception" />
    public Task SweepUserAsync(string user, CancellationToken stop) =>
        DeleteObjectsAsync($"o.file IN (SELECT id FROM {tables.Files} WHERE user_name = @user)", [("user", user)], stop);

    /// <summary>Gives up a store that is gone for good. Its files stay lost, and deletions no longer wait for it.</summary>
    public Task ForgetStoreAsync(string store) => tables.WriteAsync(
        [.. ((string[])[tables.Objects, tables.Markers]).Select(
            table => new StoreStatement($"DELETE FROM {table} WHERE store = @store", ("store", store)))]);

    /// <summary>The rows of another cluster's objects stay, so that they are deleted if this one adopts them.</summary>
    private async Task DeleteObjectsAsync(string where, (string, object)[] values, CancellationToken stop)
    {
        var any = $"SELECT 1 FROM {tables.Objects} o WHERE {where} LIMIT 1";
        if (await tables.ReadAsync(any, _ => true, values).ConfigureAwait(false) is []) return;
        var (isOwn, ofOwner) = await owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        var due = tables.EachAsync(
            $"""
            SELECT o.id, o.store, o.state = {ObjectState.Pending} AND NOT {tables.IsOlder("o.at", s_abandonedAfter)}
            FROM {tables.Objects} o
            WHERE o.id > @after AND {where} AND {isOwn}
            """,
            row => (Id: row.GetString(0), Store: row.GetString(1), MayStillBeWritten: row.GetBoolean(2)),
            [.. values, .. ofOwner]);
        Dictionary<string, HostException> failedStores = [];
        var failedObjects = new FileTally();
        await foreach (var found in due.ConfigureAwait(false))
        {
            if (failedStores.ContainsKey(found.Store)) continue;
            try
            {
                await stores.Named(found.Store).DeleteAsync(found.Id, stop).ConfigureAwait(false);
                if (!found.MayStillBeWritten) await ForgetAsync(found.Id).ConfigureAwait(false);
            }
            catch (HostException cause) when (cause.InnerException is null) // A failure of the database ends the sweep.
            {
                if (cause.IsOfOneObject) failedObjects.Skip(cause.Message);
                else failedStores[found.Store] = cause;
            }
        }

        if (failedStores.Count > 0)
        {
            var (store, failure) = failedStores.First();
            var advice = FileStores.ForgetAdvice(store);
            var hasAdvice = failure.Message.Contains("files forget", StringComparison.Ordinal);
            throw new HostException(HostFailure.StoreUnavailable, hasAdvice ? failure.Message : $"{failure.Message} {advice}");
        }

        if (failedObjects.Problems is not [var first, ..]) return;
        throw new HostException(HostFailure.StoreUnavailable, $"{failedObjects.Skipped} deleted files are left. {first}")
        {
            IsOfOneObject = true,
        };
    }

    private Task DeleteHashesAsync(string[] files) => tables.WriteAsync(
        $"DELETE FROM {tables.Hashes} AS o WHERE {tables.Store.Sql.Among("file", "files")} AND {IsOfNoFile}",
        ("files", tables.Store.Sql.List(files)));

    private Task ForgetAsync(string id) => tables.WriteAsync($"DELETE FROM {tables.Objects} WHERE id = @id", ("id", id));
}
