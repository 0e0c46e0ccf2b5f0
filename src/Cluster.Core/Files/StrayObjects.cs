using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;
using ActorCluster.Entities;

namespace ActorCluster.Files;

/// <summary>
/// Finds <i>strays</i>: objects that this database neither needs nor would delete. A restore, a rollback or a second cluster leaves
/// them, and no deletion, retention or erasure reaches them. Thread-safe.
/// </summary>
/// <remarks>An object has its row before it is written, so one that is listed and has no row is no upload under way.</remarks>
internal sealed class StrayObjects(FileTables tables, FileStores stores, FileOwners owners)
{
    private const int KeysPerQuery = 500;

    private static readonly TimeSpan s_countHolds = TimeSpan.FromDays(1);

    private readonly ConcurrentDictionary<string, Census> _counted = new();

    public async IAsyncEnumerable<string> InAsync(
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
            throw HostException.OfFileStore(
                store.Name,
                "This server is a standby and may lack the newest files, so it cannot tell which objects are unknown. Name the primary."
            );
        }

        await store.ProbeAsync().ConfigureAwait(false);
        var (isOwn, values) = await owners.IsOwnAsync("o.owner").ConfigureAwait(false);

        // Whatever may still be an upload counts as known, also for a tool that has another secret than the nodes.
        var isUpload =
            $"EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = o.file AND f.message < 0)"
            + $" OR (o.state = {ObjectState.Pending} AND NOT {tables.IsOlder("o.at", FileContents.WriteMax)})";
        var isKnown = $"{isOwn} OR {tables.IsNeeded} OR {isUpload}";
        await foreach (var key in UnlessAsync(store, isKnown, values, cancel).ConfigureAwait(false))
        {
            // An object that was deleted between the listing and the query looks like a stray.
            if (await IsThereAsync(store, key, cancel).ConfigureAwait(false))
                yield return key;
        }
    }

    /// <summary>The objects that this cluster has not written, also if it reads them. It needs no marker.</summary>
    public async Task<bool> HasForeignAsync(GuardedFileStore store, CancellationToken cancel)
    {
        var (isOwn, values) = await owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        await using var keys = UnlessAsync(store, isOwn, values, cancel).GetAsyncEnumerator(cancel);
        return await keys.MoveNextAsync().ConfigureAwait(false);
    }

    /// <summary>The keys that have no row at all, whoever has written them. It needs no marker.</summary>
    public IAsyncEnumerable<string> WithoutRowAsync(GuardedFileStore store, CancellationToken cancel) =>
        UnlessAsync(store, "TRUE", [], cancel);

    /// <summary>
    /// A warning for a store that has strays or another heir; else null. It lists the store again after a day, once they are gone, and
    /// once the store has been marked anew.
    /// </summary>
    public async Task<string?> WarningAsync(GuardedFileStore store, CancellationToken cancel)
    {
        var standing = await store.StandingAsync().ConfigureAwait(false);
        if (standing.WhyNoChange is { } retired)
            return retired;
        var marker = await store.RecordedMarkerAsync().ConfigureAwait(false);
        if (
            !_counted.TryGetValue(store.Name, out var census)
            || Stopwatch.GetElapsedTime(census.At) > s_countHolds
            || census.Marker != marker
            || (census.Example is { } example && !await IsThereAsync(store, example, cancel).ConfigureAwait(false))
        )
        {
            census = _counted[store.Name] = new Census(
                await InAsync(store, cancel).FirstOrDefaultAsync(cancel).ConfigureAwait(false),
                marker,
                Stopwatch.GetTimestamp()
            );
        }

        return census.Example is null ? null : standing.StrayWarning;
    }

    /// <summary>The last search no longer counts, as after the database has lost commits.</summary>
    public void CountAgain() => _counted.Clear();

    /// <summary>For an erasure: where contents may be left that this cluster does not delete. It searches the stores anew.</summary>
    public async Task<List<string>> RemainsAsync(CancellationToken cancel)
    {
        var (isOwn, values) = await owners.IsOwnAsync("o.owner").ConfigureAwait(false);
        var remains = await tables
            .ReadAsync(
                $"""
                SELECT o.store, count(*) FROM {tables.Objects} o
                WHERE NOT {isOwn} AND NOT EXISTS (SELECT 1 FROM {tables.Files} f WHERE f.id = o.file)
                GROUP BY 1 ORDER BY 1
                """,
                row =>
                    $"The file store '{row.GetString(0)}' keeps {row.GetInt64(1)} deleted files, because another cluster stored them. "
                    + "If that cluster is gone for good, run: actorcluster files adopt",
                values
            )
            .ConfigureAwait(false);
        CountAgain();
        foreach (var store in stores.Others)
        {
            try
            {
                if (await WarningAsync(store, cancel).ConfigureAwait(false) is { } warning)
                    remains.Add(warning);
            }
            catch (HostException cause) when (cause.FileStore is not null)
            {
                remains.Add($"Objects that the database does not know were not looked for. {cause.Message}");
            }
        }

        return remains;
    }

    private static async Task<bool> IsThereAsync(GuardedFileStore store, string key, CancellationToken cancel)
    {
        try
        {
            await using var content = await store.OpenAsync(key, 0, 1, cancel).ConfigureAwait(false);
            return content is not null;
        }
        catch (HostException cause) when (cause.IsOfOneObject)
        {
            return true;
        }
    }

    /// <summary>The store's keys, but for those whose row <c>o</c> meets a condition.</summary>
    private async IAsyncEnumerable<string> UnlessAsync(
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

    private sealed record Census(string? Example, string? Marker, long At);
}
