using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Deletes file contents that no file needs any more. Deleting a file's row therefore queues the deletion of its
/// content. Several nodes may sweep at the same time.
/// </summary>
internal sealed class FileSweeper(FileContents contents, FileTables tables, FileStores stores, FileOwners owners)
{
    /// <summary>How long the previous copy is kept after a move, so that running downloads can finish.</summary>
    private static readonly TimeSpan s_previousCopyRetention = TimeSpan.FromMinutes(10);

    /// <summary>
    /// The age at which a pending object is deleted. It exceeds the longest write by a safety margin.
    /// </summary>
    private static readonly TimeSpan s_abandonedAfter = FileContents.MaxWriteDuration + TimeSpan.FromHours(4);

    /// <summary>The SQL condition that the file of the row <c>o</c> has been deleted.</summary>
    private string IsOrphan => $"NOT EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = o.file)";

    /// <summary>The tables whose rows are deleted with their file.</summary>
    private string[] DependentTables => [tables.Hashes, tables.GivenUp];

    /// <summary>Deletes the content of a file whose row is gone.</summary>
    /// <exception cref="CallFailedException">
    /// The database or a file store failed. A later <see cref="SweepAsync"/> deletes the rest.
    /// </exception>
    public async Task SweepFileAsync(string file)
    {
        await stores.Database.DeleteAsync(file, default).ConfigureAwait(false);
        foreach (var table in DependentTables)
        {
            if (await tables.TableExistsAsync(table).ConfigureAwait(false))
                await DeleteRowsAsync(table, [file]).ConfigureAwait(false);
        }

        await DeleteObjectsAsync($"o.file = @file AND {IsOrphan}", [("file", file)], new(), default)
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes all contents that are due. A store or an object that fails does not block the others. A file's previous
    /// or pending copy is kept until the current copy has been verified, because it may be the last intact one.
    /// </summary>
    /// <param name="withPreviousCopies">
    /// False to leave previous and pending copies alone, because verifying the current copies may take hours.
    /// </param>
    /// <param name="stop">Stops the sweep.</param>
    /// <exception cref="CallFailedException">Some contents could not be deleted.</exception>
    public async Task SweepAsync(bool withPreviousCopies, CancellationToken stop)
    {
        var failures = new SweepFailures();
        var includesPrevious = withPreviousCopies ? "TRUE" : "FALSE";
        var wasMovedLongAgo = tables.IsOlder("c.at", s_previousCopyRetention);
        var pieces = tables.ReadPagedAsync(
            $"""
            SELECT DISTINCT o.file FROM {tables.Pieces} o
            WHERE o.file > @after AND ({IsOrphan} OR {includesPrevious} AND EXISTS (
                SELECT 1 FROM {tables.Objects} c
                WHERE c.file = o.file AND c.state = {ObjectState.Current} AND {wasMovedLongAgo}))
            """,
            row => row.GetString(0)
        );
        await foreach (var file in pieces.ConfigureAwait(false))
        {
            if (await NeedsNoPreviousCopyAsync(file, failures, stop).ConfigureAwait(false))
                await stores.Database.DeleteAsync(file, stop).ConfigureAwait(false);
        }

        foreach (var table in DependentTables)
        {
            var rows = tables.ReadPagedAsync($"SELECT file FROM {table} o WHERE file > @after AND {IsOrphan}", row =>
                row.GetString(0)
            );
            await foreach (var files in rows.Chunk(FileTables.PageSize).ConfigureAwait(false))
                await DeleteRowsAsync(table, files).ConfigureAwait(false);
        }

        var isDue = $"""
            ({IsOrphan}
                OR ({includesPrevious} AND o.state = {ObjectState.Replaced} AND {tables.IsOlder(
                "o.at",
                s_previousCopyRetention
            )})
                OR ({includesPrevious} AND o.state = {ObjectState.Pending} AND {tables.IsOlder(
                "o.at",
                s_abandonedAfter
            )}))
            """;
        await DeleteObjectsAsync(isDue, [], failures, stop).ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes the objects of a user's files. Call it while the files' rows still exist, because only they identify the
    /// user.
    /// </summary>
    /// <inheritdoc cref="SweepAsync" path="/exception" />
    public Task SweepUserAsync(string user, CancellationToken stop) =>
        DeleteObjectsAsync(
            $"o.file IN (SELECT id FROM {tables.Files} WHERE user_name = @user)",
            [("user", user)],
            new(),
            stop
        );

    /// <summary>
    /// Forgets a store that is permanently gone, so that deletions no longer wait for it. Its files are lost, except
    /// those that still have a copy from before a move.
    /// </summary>
    public async Task ForgetStoreAsync(string store)
    {
        var (isOwn, values) = await owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        var restorePreviousCopies = $"""
            UPDATE {tables.Objects} SET state = {ObjectState.Current} WHERE id IN (
                SELECT (
                    SELECT o.id FROM {tables.Objects} o
                    WHERE o.file = c.file AND o.state = {ObjectState.Replaced} AND o.store <> @store AND {isOwn}
                    ORDER BY o.at DESC LIMIT 1)
                FROM {tables.Objects} c WHERE c.store = @store AND c.state = {ObjectState.Current})
            """;
        await tables
            .WriteAsync([
                new(restorePreviousCopies, [.. values, ("store", store)]),
                new($"DELETE FROM {tables.Objects} WHERE store = @store", ("store", store)),
                new(
                    $"""
                    INSERT INTO {tables.Markers}(store, marker)
                    SELECT @row, marker FROM {tables.Markers} WHERE store = @store
                    ON CONFLICT (store) DO UPDATE SET marker = excluded.marker
                    """,
                    ("row", StoreMarker.ForgottenRow(store)),
                    ("store", store)
                ),
                new($"DELETE FROM {tables.Markers} WHERE store = @store", ("store", store)),
            ])
            .ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes this cluster's objects that meet a condition. The rows of another cluster's objects are kept, so that
    /// those objects are deleted if this cluster adopts them.
    /// </summary>
    private async Task DeleteObjectsAsync(
        string where,
        (string, object)[] values,
        SweepFailures failures,
        CancellationToken stop
    )
    {
        await foreach (var found in OwnObjectsAsync(where, values).ConfigureAwait(false))
        {
            if (failures.HasStoreFailed(found.Store))
                continue;
            if (!await MayDeleteAsync(found, failures, stop).ConfigureAwait(false))
                continue;

            try
            {
                await stores.Get(found.Store).DeleteAsync(found.Id, stop).ConfigureAwait(false);
                if (!found.MayStillBeWritten)
                    await DeleteObjectRowAsync(found.Id).ConfigureAwait(false);
            }
            catch (CallFailedException cause) when (cause.FileStore is not null)
            {
                failures.Add(found.Store, cause);
            }
        }

        failures.ThrowIfAny();
    }

    /// <summary>Returns false for a previous or pending copy that may be the last intact copy of its file.</summary>
    private async Task<bool> MayDeleteAsync(DueObject found, SweepFailures failures, CancellationToken stop)
    {
        if (found.CopyOfFile is not { } file)
            return true;
        if (await IsSpareAsync(found.Id, file, failures, stop).ConfigureAwait(false))
            return true;
        return !found.MayStillBeWritten
            && await IsBadCopyOfGivenUpFileAsync(found.Store, found.Id, file, stop).ConfigureAwait(false);
    }

    /// <summary>
    /// Returns whether a file does not need this copy, because the file is deleted or its current copy is intact. The
    /// object's state is read again afterwards: <see cref="ForgetStoreAsync"/> may meanwhile have made this very object
    /// the current copy, and it must then not be deleted.
    /// </summary>
    private async Task<bool> IsSpareAsync(string id, string file, SweepFailures failures, CancellationToken stop) =>
        await NeedsNoPreviousCopyAsync(file, failures, stop).ConfigureAwait(false)
        && await tables
            .ReadAsync(
                $"SELECT 1 FROM {tables.Objects} o WHERE o.id = @id AND {tables.IsNeeded}",
                _ => true,
                ("id", id)
            )
            .ConfigureAwait(false)
            is [];

    /// <summary>
    /// Returns whether an object is a missing or damaged copy of a file whose loss the operator has accepted; see
    /// <see cref="FileGiveUp"/>.
    /// </summary>
    private async Task<bool> IsBadCopyOfGivenUpFileAsync(string store, string key, string id, CancellationToken stop)
    {
        if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is not { IsGivenUp: true } file)
            return false;
        var spares = new SpareCopies(contents);
        return !await spares.IsIntactAsync(new SpareCopy(file, store, key), stop).ConfigureAwait(false)
            && spares.DescribePossibleCopy(file) is null;
    }

    /// <summary>
    /// Returns true if the file is deleted or its current copy is intact. If the verification finds the current copy
    /// lost or damaged, it adds the file to <see cref="FileContents.Lost"/>, which the node reports as a warning.
    /// </summary>
    private async Task<bool> NeedsNoPreviousCopyAsync(string id, SweepFailures failures, CancellationToken stop)
    {
        if (await new FileInventory(contents).FindAsync(id).ConfigureAwait(false) is not { } file)
            return true;
        try
        {
            return !failures.HasStoreFailed(file.Store)
                && await contents.VerifyAsync(file, stop).ConfigureAwait(false) is null;
        }
        catch (CallFailedException cause) when (cause.FileStore is not null)
        {
            failures.Add(file.Store, cause);
            return false;
        }
    }

    private async IAsyncEnumerable<DueObject> OwnObjectsAsync(string where, (string, object)[] values)
    {
        var any = $"SELECT 1 FROM {tables.Objects} o WHERE {where} LIMIT 1";
        if (await tables.ReadAsync(any, _ => true, values).ConfigureAwait(false) is [])
            yield break;
        var (isOwn, ownerValues) = await owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        var objects = tables.ReadPagedAsync(
            $"""
            SELECT o.id, o.store, o.state = {ObjectState.Pending} AND NOT {tables.IsOlder("o.at", s_abandonedAfter)},
                CASE WHEN o.state <> {ObjectState.Current} THEN o.file END
            FROM {tables.Objects} o
            WHERE o.id > @after AND {where} AND {isOwn}
            """,
            row => new DueObject(
                row.GetString(0),
                row.GetString(1),
                row.GetBoolean(2),
                row.IsDBNull(3) ? null : row.GetString(3)
            ),
            [.. values, .. ownerValues]
        );
        await foreach (var found in objects.ConfigureAwait(false))
            yield return found;
    }

    private Task DeleteRowsAsync(string table, string[] files) =>
        tables.WriteAsync(
            $"DELETE FROM {table} AS o WHERE {tables.Store.Sql.Among("file", "files")} AND {IsOrphan}",
            ("files", tables.Store.Sql.List(files))
        );

    private Task DeleteObjectRowAsync(string id) =>
        tables.WriteAsync($"DELETE FROM {tables.Objects} WHERE id = @id", ("id", id));

    /// <summary>An object that a sweep has selected for deletion.</summary>
    /// <param name="Id">The object's key.</param>
    /// <param name="Store">The name of its store.</param>
    /// <param name="MayStillBeWritten">Whether it is pending and not yet abandoned. Its row must then be kept.</param>
    /// <param name="CopyOfFile">
    /// The file's id if this is a previous or pending copy, or null for a current copy.
    /// </param>
    private readonly record struct DueObject(string Id, string Store, bool MayStillBeWritten, string? CopyOfFile);
}
