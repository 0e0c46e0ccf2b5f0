using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Finds <i>strays</i>: objects in a file store that this database neither needs nor would delete. A restore, a
/// rollback or a second cluster leaves them, and deletion, retention and erasure do not remove them. Thread-safe.
/// </summary>
/// <remarks>
/// An object's row is inserted before the object is written, so a listed object without a row cannot be an upload in
/// progress.
/// </remarks>
internal sealed class StrayObjects(FileTables tables, FileStores stores, FileOwners owners)
{
    private const int KeysPerQuery = 500;

    private static readonly TimeSpan s_cacheDuration = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<string, SearchResult> _lastSearches = new();

    /// <summary>Lists the keys of the strays in a store.</summary>
    public async IAsyncEnumerable<string> FindAsync(
        GuardedFileStore store,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        if (
            tables.Store.IsPostgres
            && await tables.ReadAsync("SELECT pg_is_in_recovery()", row => row.GetBoolean(0)).ConfigureAwait(false)
                is [true]
        )
        {
            throw CallFailedException.OfFileStore(
                store.Name,
                "This server is a standby and may lack the newest files, so it cannot tell which objects are unknown. "
                    + "Connect to the primary server instead."
            );
        }

        await store.ProbeAsync().ConfigureAwait(false);
        var (isOwn, values) = await owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);

        // An object that may still be an upload in progress counts as known, whichever cluster owns it. If the CLI was
        // given a different secret than the nodes have, it mistakes the nodes' objects for another cluster's (see
        // FileOwners). It must still not prune their running uploads.
        var isUpload =
            $"EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = o.file AND f.message < 0)"
            + $" OR (o.state = {ObjectState.Pending} AND NOT {tables.IsOlder("o.at", FileContents.MaxWriteDuration)})";
        var isKnown = $"{isOwn} OR {tables.IsNeeded} OR {isUpload}";
        await foreach (var key in KeysExceptAsync(store, isKnown, values, cancel).ConfigureAwait(false))
        {
            // An object that was deleted between the listing and the query looks like a stray.
            if (await ExistsAsync(store, key, cancel).ConfigureAwait(false))
                yield return key;
        }
    }

    /// <summary>
    /// Returns whether the store has objects that this cluster did not write, even if its files refer to them. It also
    /// works on a store that has no <see cref="StoreMarker"/> yet.
    /// </summary>
    public async Task<bool> HasForeignAsync(GuardedFileStore store, CancellationToken cancel)
    {
        var (isOwn, values) = await owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        await using var keys = KeysExceptAsync(store, isOwn, values, cancel).GetAsyncEnumerator(cancel);
        return await keys.MoveNextAsync().ConfigureAwait(false);
    }

    /// <summary>
    /// Lists the keys of the objects for which the database has no row at all. It also works on a store that has no
    /// <see cref="StoreMarker"/> yet.
    /// </summary>
    public IAsyncEnumerable<string> WithoutRowAsync(GuardedFileStore store, CancellationToken cancel) =>
        KeysExceptAsync(store, "TRUE", [], cancel);

    /// <summary>
    /// Returns a warning if the store has strays or this database must not change it, and otherwise null. The result of
    /// a search is cached for a day, or until the stray that it found is gone, or the store's marker or owner changes.
    /// </summary>
    public async Task<string?> WarningAsync(GuardedFileStore store, CancellationToken cancel)
    {
        var status = await store.ReadStatusAsync().ConfigureAwait(false);
        if (status.ReadOnlyReason is { } retired)
            return retired;
        var marker = await store.RecordedMarkerAsync().ConfigureAwait(false);
        if (
            !_lastSearches.TryGetValue(store.Name, out var search)
            || Stopwatch.GetElapsedTime(search.At) > s_cacheDuration
            || (search.Marker, search.Status) != (marker, status)
            || (search.Example is { } example && !await ExistsAsync(store, example, cancel).ConfigureAwait(false))
        )
        {
            search = _lastSearches[store.Name] = new SearchResult(
                await FindAsync(store, cancel).FirstOrDefaultAsync(cancel).ConfigureAwait(false),
                marker,
                status,
                Stopwatch.GetTimestamp()
            );
        }

        return search.Example is null ? null : status.StrayWarning;
    }

    /// <summary>Discards the cached search results, for example after the database has lost commits.</summary>
    public void ClearCache() => _lastSearches.Clear();

    /// <summary>
    /// Searches the stores again, and describes where contents may remain that this cluster does not delete. An erasure
    /// reports these texts.
    /// </summary>
    public async Task<List<string>> DescribeRemainsAsync(CancellationToken cancel)
    {
        var (isOwn, values) = await owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
        var remains = await tables
            .ReadAsync(
                $"""
                SELECT o.store, count(*) FROM {tables.Objects} o
                WHERE NOT {isOwn} AND NOT EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = o.file)
                GROUP BY 1 ORDER BY 1
                """,
                row =>
                    $"The file store '{row.GetString(0)}' keeps {row.GetInt64(1)} deleted files, "
                    + "because another cluster stored them. "
                    + "If that cluster is gone for good, run: actorcluster files adopt",
                values
            )
            .ConfigureAwait(false);
        ClearCache();
        foreach (var store in stores.External)
        {
            try
            {
                if (await WarningAsync(store, cancel).ConfigureAwait(false) is { } warning)
                    remains.Add(warning);
            }
            catch (CallFailedException cause) when (cause.FileStore is not null)
            {
                remains.Add($"The search for objects that the database does not know failed. {cause.Message}");
            }
        }

        return remains;
    }

    private static async Task<bool> ExistsAsync(GuardedFileStore store, string key, CancellationToken cancel)
    {
        try
        {
            await using var content = await store.OpenAsync(key, 0, 1, cancel).ConfigureAwait(false);
            return content is not null;
        }
        catch (CallFailedException cause) when (cause.AffectsOneObjectOnly)
        {
            return true;
        }
    }

    /// <summary>Lists the store's keys, except those whose row <c>o</c> meets the SQL condition.</summary>
    private async IAsyncEnumerable<string> KeysExceptAsync(
        GuardedFileStore store,
        string condition,
        (string, object)[] values,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        var sql = tables.Store.Sql;
        await foreach (var keys in store.KeysAsync(cancel).Chunk(KeysPerQuery).ConfigureAwait(false))
        {
            var known = await tables
                .ReadAsync(
                    $"SELECT o.id FROM {tables.Objects} o WHERE {sql.Among("o.id", "keys")} AND ({condition})",
                    row => row.GetString(0),
                    [.. values, ("keys", sql.List(keys))]
                )
                .ConfigureAwait(false);
            foreach (var key in keys.Except(known))
                yield return key;
        }
    }

    /// <summary>The result of one search of a store.</summary>
    /// <param name="Example">The key of one stray, or null if there was none.</param>
    /// <param name="Marker">The store's marker at that time.</param>
    /// <param name="Status">The database's standing in the store at that time.</param>
    /// <param name="At">The <see cref="Stopwatch"/> timestamp of the search.</param>
    private sealed record SearchResult(string? Example, string? Marker, FileStoreStatus Status, long At);
}
