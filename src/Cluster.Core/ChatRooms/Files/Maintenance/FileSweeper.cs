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
            if (await MayDeleteAsync(file, StoreAccess.Full, finished: null, failures, stop).ConfigureAwait(false))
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

        var isReplaced = $"o.state = {ObjectState.Replaced} AND {tables.IsOlder("o.at", s_previousCopyRetention)}";
        var isAbandoned = $"o.state = {ObjectState.Pending} AND {tables.IsOlder("o.at", s_abandonedAfter)}";
        var isDue = $"({IsOrphan} OR ({includesPrevious} AND {isReplaced}) OR ({includesPrevious} AND {isAbandoned}))";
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
            var finished = found.MayStillBeWritten ? null : found;
            if (
                !await MayDeleteAsync(found.CopyOfFile, failures.AccessTo(found.Store), finished, failures, stop)
                    .ConfigureAwait(false) || await HasBecomeCurrentAsync(found).ConfigureAwait(false)
            )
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

    /// <summary>
    /// Asks the <see cref="CopyPlan"/>. If that finds the current copy lost or damaged, the file is added to
    /// <see cref="FileContents.Lost"/>, which the node reports as a warning.
    /// </summary>
    /// <param name="id">The file's id, or null if the file is known to be gone.</param>
    /// <param name="access">The access to the copy's store.</param>
    /// <param name="finished">The copy, or null if it must not be inspected because it may still be written.</param>
    /// <param name="failures">Receives a failure of the current copy's store.</param>
    /// <param name="stop">Stops the inspections.</param>
    private async Task<bool> MayDeleteAsync(
        string? id,
        StoreAccess access,
        DueObject? finished,
        SweepFailures failures,
        CancellationToken stop
    )
    {
        var file = id is null ? null : await new FileInventory(contents).FindAsync(id).ConfigureAwait(false);
        return await CopyPlan
                .DecideAsync(CopyCommand.Sweep, Copies.Of(file), access, InspectCurrentAsync, InspectSpareAsync)
                .ConfigureAwait(false) == CopyStep.DeleteSpare;

        async Task<CopyState> InspectCurrentAsync()
        {
            try
            {
                return failures.AccessTo(file!.Store) == StoreAccess.None
                    ? CopyState.Unreadable
                    : CopyFault.StateOf(await contents.VerifyAsync(file, stop).ConfigureAwait(false));
            }
            catch (CallFailedException cause) when (cause.FileStore is not null)
            {
                failures.Add(file!.Store, cause);
                return CopyState.Unreadable;
            }
        }

        Task<CopyState> InspectSpareAsync() =>
            finished is null
                ? Task.FromResult(CopyState.Unreadable)
                : new PreviousCopies(contents).InspectAsync(new SpareCopy(file!, finished.Store, finished.Id), stop);
    }

    /// <summary>During the inspection, <c>files forget</c> may have made a previous copy the current one.</summary>
    private async Task<bool> HasBecomeCurrentAsync(DueObject found) =>
        found.CopyOfFile is not null
        && await tables
            .ReadAsync(
                $"SELECT 1 FROM {tables.Objects} o WHERE o.id = @id AND {tables.IsNeeded}",
                _ => true,
                ("id", found.Id)
            )
            .ConfigureAwait(false)
            is not [];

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
    private sealed record DueObject(string Id, string Store, bool MayStillBeWritten, string? CopyOfFile);
}
