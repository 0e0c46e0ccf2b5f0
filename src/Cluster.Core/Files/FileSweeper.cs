using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Deletes contents that no file needs. Removing a file's row is thus what queues their deletion. Several nodes may run it.
/// </summary>
internal sealed class FileSweeper(FileContents contents, FileTables tables, FileStores stores, FileOwners owners)
{
    /// <summary>After a move, downloads that have begun get so long to finish.</summary>
    private static readonly TimeSpan s_formerKeptFor = TimeSpan.FromMinutes(10);

    private static readonly TimeSpan s_abandonedAfter = FileContents.WriteMax + TimeSpan.FromHours(4);

    private string IsOfNoFile => $"NOT EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = o.file)";

    /// <summary>The tables whose rows go with their file.</summary>
    private string[] AboutFiles => [tables.Hashes, tables.GivenUp];

    /// <summary>Deletes the content of a file whose row is gone.</summary>
    /// <exception cref="HostException">The database or a store has failed; <see cref="SweepAsync"/> does the rest.</exception>
    public async Task SweepFileAsync(string file)
    {
        await stores.Database.DeleteAsync(file, default).ConfigureAwait(false);
        foreach (var table in AboutFiles)
        {
            if (await tables.HasAsync(table).ConfigureAwait(false))
                await DeleteRowsAsync(table, [file]).ConfigureAwait(false);
        }

        await DeleteObjectsAsync($"o.file = @file AND {IsOfNoFile}", [("file", file)], new(), default)
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes all that is due. A store or an object that fails does not hold up the others. A file's former or pending copy stays
    /// until the present one has been compared with its hash, since it may be the last sound one.
    /// </summary>
    /// <param name="withFormerCopies">False leaves those alone, since comparing may take hours.</param>
    /// <param name="stop">Ends it.</param>
    /// <exception cref="HostException">Something is left.</exception>
    public async Task SweepAsync(bool withFormerCopies, CancellationToken stop)
    {
        var failures = new SweepFailures();
        var mayBeFormer = withFormerCopies ? "TRUE" : "FALSE";
        var pieces = tables.EachAsync(
            $"""
            SELECT DISTINCT o.file FROM {tables.Pieces} o
            WHERE o.file > @after AND ({IsOfNoFile} OR {mayBeFormer} AND EXISTS (
                SELECT 1 FROM {tables.Objects} c
                WHERE c.file = o.file AND c.state = {ObjectState.Current} AND {tables.IsOlder(
                "c.at",
                s_formerKeptFor
            )}))
            """,
            row => row.GetString(0)
        );
        await foreach (var file in pieces.ConfigureAwait(false))
        {
            if (await NeedsNoFormerCopyAsync(file, failures, stop).ConfigureAwait(false))
                await stores.Database.DeleteAsync(file, stop).ConfigureAwait(false);
        }

        foreach (var table in AboutFiles)
        {
            var rows = tables.EachAsync($"SELECT file FROM {table} o WHERE file > @after AND {IsOfNoFile}", row =>
                row.GetString(0)
            );
            await foreach (var files in rows.Chunk(FileTables.PageSize).ConfigureAwait(false))
                await DeleteRowsAsync(table, files).ConfigureAwait(false);
        }

        var isDue = $"""
            ({IsOfNoFile}
                OR ({mayBeFormer} AND o.state = {ObjectState.Replaced} AND {tables.IsOlder("o.at", s_formerKeptFor)})
                OR ({mayBeFormer} AND o.state = {ObjectState.Pending} AND {tables.IsOlder("o.at", s_abandonedAfter)}))
            """;
        await DeleteObjectsAsync(isDue, [], failures, stop).ConfigureAwait(false);
    }

    /// <summary>Deletes the objects of a user's files, while their rows still say whose they are.</summary>
    /// <inheritdoc cref="SweepAsync" path="/exception" />
    public Task SweepUserAsync(string user, CancellationToken stop) =>
        DeleteObjectsAsync(
            $"o.file IN (SELECT id FROM {tables.Files} WHERE user_name = @user)",
            [("user", user)],
            new(),
            stop
        );

    /// <summary>
    /// Gives up a store that is gone for good, so that deletions no longer wait for it. Its files are lost, but for those whose copy
    /// from before a move is still there.
    /// </summary>
    public async Task ForgetStoreAsync(string store)
    {
        var (isOwn, values) = await owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        var revive = $"""
            UPDATE {tables.Objects} SET state = {ObjectState.Current} WHERE id IN (
                SELECT (
                    SELECT o.id FROM {tables.Objects} o
                    WHERE o.file = c.file AND o.state = {ObjectState.Replaced} AND o.store <> @store AND {isOwn}
                    ORDER BY o.at DESC LIMIT 1)
                FROM {tables.Objects} c WHERE c.store = @store AND c.state = {ObjectState.Current})
            """;
        await tables
            .WriteAsync([
                new(revive, [.. values, ("store", store)]),
                new($"DELETE FROM {tables.Objects} WHERE store = @store", ("store", store)),
                new(
                    $"""
                    INSERT INTO {tables.Markers}(store, marker) SELECT @row, marker FROM {tables.Markers} WHERE store = @store
                    ON CONFLICT (store) DO UPDATE SET marker = excluded.marker
                    """,
                    ("row", StoreMarker.ForgottenRow(store)),
                    ("store", store)
                ),
                new($"DELETE FROM {tables.Markers} WHERE store = @store", ("store", store)),
            ])
            .ConfigureAwait(false);
    }

    /// <summary>The rows of another cluster's objects stay, so that they are deleted if this one adopts them.</summary>
    private async Task DeleteObjectsAsync(
        string where,
        (string, object)[] values,
        SweepFailures failures,
        CancellationToken stop
    )
    {
        await foreach (var found in OwnObjectsAsync(where, values).ConfigureAwait(false))
        {
            if (failures.Has(found.Store))
                continue;
            if (
                found.FormerOf is { } file
                && !await IsSpareAsync(found.Id, file, failures, stop).ConfigureAwait(false)
                && (
                    found.MayStillBeWritten
                    || !await IsUselessAsync(found.Store, found.Id, file, stop).ConfigureAwait(false)
                )
            )
            {
                continue;
            }

            try
            {
                await stores.Named(found.Store).DeleteAsync(found.Id, stop).ConfigureAwait(false);
                if (!found.MayStillBeWritten)
                    await ForgetAsync(found.Id).ConfigureAwait(false);
            }
            catch (HostException cause) when (cause.FileStore is not null)
            {
                failures.Add(found.Store, cause);
            }
        }

        failures.ThrowIfAny();
    }

    /// <summary>Since the object was listed, <see cref="ForgetStoreAsync"/> may have made it the very copy that is found sound.</summary>
    private async Task<bool> IsSpareAsync(string id, string file, SweepFailures failures, CancellationToken stop) =>
        await NeedsNoFormerCopyAsync(file, failures, stop).ConfigureAwait(false)
        && await tables
            .ReadAsync(
                $"SELECT 1 FROM {tables.Objects} o WHERE o.id = @id AND {tables.IsNeeded}",
                _ => true,
                ("id", id)
            )
            .ConfigureAwait(false)
            is [];

    /// <summary>Whether an object is of a file that was given up, and is itself missing or damaged.</summary>
    private async Task<bool> IsUselessAsync(string store, string key, string id, CancellationToken stop)
    {
        if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is not { IsGivenUp: true } file)
            return false;
        var spares = new SpareCopies(contents);
        return !await spares.IsSoundAsync(new SpareCopy(file, store, key), stop).ConfigureAwait(false)
            && spares.DoubtAbout(file) is null;
    }

    /// <summary>True if the file is deleted, or its present copy is sound. One that is not becomes a warning.</summary>
    private async Task<bool> NeedsNoFormerCopyAsync(string id, SweepFailures failures, CancellationToken stop)
    {
        if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is not { } file)
            return true;
        try
        {
            return !failures.Has(file.Store) && await contents.CompareAsync(file, stop).ConfigureAwait(false) is null;
        }
        catch (HostException cause) when (cause.FileStore is not null)
        {
            failures.Add(file.Store, cause);
            return false;
        }
    }

    private async IAsyncEnumerable<(string Id, string Store, bool MayStillBeWritten, string? FormerOf)> OwnObjectsAsync(
        string where,
        (string, object)[] values
    )
    {
        var any = $"SELECT 1 FROM {tables.Objects} o WHERE {where} LIMIT 1";
        if (await tables.ReadAsync(any, _ => true, values).ConfigureAwait(false) is [])
            yield break;
        var (isOwn, ofOwner) = await owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        var objects = tables.EachAsync(
            $"""
            SELECT o.id, o.store, o.state = {ObjectState.Pending} AND NOT {tables.IsOlder("o.at", s_abandonedAfter)},
                CASE WHEN o.state <> {ObjectState.Current} THEN o.file END
            FROM {tables.Objects} o
            WHERE o.id > @after AND {where} AND {isOwn}
            """,
            row => (row.GetString(0), row.GetString(1), row.GetBoolean(2), row.IsDBNull(3) ? null : row.GetString(3)),
            [.. values, .. ofOwner]
        );
        await foreach (var found in objects.ConfigureAwait(false))
            yield return found;
    }

    private Task DeleteRowsAsync(string table, string[] files) =>
        tables.WriteAsync(
            $"DELETE FROM {table} AS o WHERE {tables.Store.Sql.Among("file", "files")} AND {IsOfNoFile}",
            ("files", tables.Store.Sql.List(files))
        );

    private Task ForgetAsync(string id) =>
        tables.WriteAsync($"DELETE FROM {tables.Objects} WHERE id = @id", ("id", id));
}
