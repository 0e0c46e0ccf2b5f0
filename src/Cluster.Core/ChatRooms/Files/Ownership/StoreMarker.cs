using System.Security.Cryptography;

namespace ActorCluster.Files;

/// <summary>A store that should have files lacks its marker. The message says what to do.</summary>
internal sealed class FilesNotFoundException(string message) : IOException(message);

/// <summary>
/// Manages a file store's marker: an object with a random key that the database records. It lets every process verify
/// that it is using the right store.
/// </summary>
/// <remarks>
/// Without a marker, an unmounted share or a mistyped prefix would look like an empty store that accepts writes and
/// confirms deletions.
/// </remarks>
internal sealed class StoreMarker(IFileStore store, FileTables tables, FileOwners owners)
{
    private const string PlainPrefix = "marker-";
    private const string UsedStorePrefix = "marker-used-";

    /// <summary>
    /// Returns whether the store already had objects, probably of another database, when it got this marker.
    /// </summary>
    public static bool IndicatesEarlierUse(string? key) =>
        key?.StartsWith(UsedStorePrefix, StringComparison.Ordinal) == true;

    /// <summary>Returns the random part of a marker's key.</summary>
    public static string IdOf(string key) => key.Split('-')[^1];

    /// <summary>
    /// Returns the key of the row in <see cref="FileTables.Markers"/> that keeps the marker which a store had when it
    /// was last forgotten.
    /// </summary>
    public static string ForgottenRow(string store) => $"{store} forgotten";

    /// <summary>Checks that the store has the recorded marker.</summary>
    /// <param name="mayWriteMarker">
    /// Whether to write a new marker to a store in which this cluster needs nothing. The CLI must not, because the
    /// marker also proves that the nodes can reach the store.
    /// </param>
    /// <exception cref="IOException">The store lacks the marker.</exception>
    public async Task EnsurePresentAsync(bool mayWriteMarker)
    {
        var recorded = await RecordedAsync().ConfigureAwait(false);
        if (await ExistsAsync(recorded).ConfigureAwait(false))
            return;
        var (isOwn, values) = await owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);

        // A restored database may keep rows of another cluster's objects that no file needs any more. Those rows do not
        // count as use of the store.
        var unused = $"""
            NOT EXISTS (SELECT 1 FROM {tables.Objects} o WHERE o.store = @store AND ({isOwn} OR {tables.IsNeeded}))
            """;
        var isUnused =
            recorded is null
            || (
                await tables
                    .ReadAsync($"SELECT {unused}", row => row.GetBoolean(0), [.. values, ("store", store.Name)])
                    .ConfigureAwait(false)
            )[0];
        if (mayWriteMarker && isUnused)
        {
            var isUsed = await HasForeignObjectsAsync().ConfigureAwait(false);
            var key = await WriteAsync(isUsed ? UsedStorePrefix : PlainPrefix).ConfigureAwait(false);
            await RecordAsync(key, unused, values).ConfigureAwait(false);
            recorded = await RecordedAsync().ConfigureAwait(false);
            if (await ExistsAsync(recorded).ConfigureAwait(false))
                return;
        }

        if (recorded is null)
            throw new IOException(
                "No node has reached it yet. Configure it on the nodes first, and give them a minute."
            );
        var problem = $"It lacks the object {recorded}, so it is not mounted, or is not the one";
        throw isUnused
            ? new IOException($"{problem} that the nodes use.")
            : new FilesNotFoundException(
                $"{problem} that has the files. "
                    + "If only that object was deleted, create it with any text (in a folder store, in the subfolder ma/). "
                    + $"If the store is gone for good, run: actorcluster files forget {store.Name}"
            );
    }

    /// <summary>
    /// Writes a marker object to the store and returns its key. If <paramref name="id"/> is null, the id is random.
    /// </summary>
    public async Task<string> WriteAsync(string prefix = PlainPrefix, string? id = null)
    {
        var key = GuardedFileStore.ValidateKey(
            $"{prefix}{id ?? RandomNumberGenerator.GetHexString(16, lowercase: true)}"
        );
        var text = "ActorCluster keeps files here. Do not delete this one.\n"u8.ToArray();
        await store.WriteAsync(key, new MemoryStream(text), text.Length, default).ConfigureAwait(false);
        return key;
    }

    /// <summary>Records a marker in the database.</summary>
    /// <param name="key">The key that <see cref="WriteAsync"/> returned.</param>
    /// <param name="replacesIf">The SQL condition under which it replaces an already recorded marker.</param>
    /// <param name="values">The parameters of that condition.</param>
    public Task RecordAsync(string key, string replacesIf = "TRUE", params (string, object)[] values) =>
        tables.WriteAsync(
            $"""
            INSERT INTO {tables.Markers}(store, marker) VALUES(@store, @marker)
            ON CONFLICT (store) DO UPDATE SET marker = excluded.marker WHERE {replacesIf}
            """,
            [.. values, ("store", store.Name), ("marker", key)]
        );

    /// <summary>Returns the key of the marker that the database has recorded for the store, or null.</summary>
    public Task<string?> RecordedAsync() => RecordedAsync(store.Name);

    public async Task<bool> ExistsAsync(string? key)
    {
        if (key is null)
            return false;
        await using var marker = await store
            .OpenAsync(GuardedFileStore.ValidateKey(key), 0, 1, default)
            .ConfigureAwait(false);
        return marker is not null;
    }

    private async Task<string?> RecordedAsync(string row) =>
        (
            await tables
                .ReadAsync(
                    $"SELECT marker FROM {tables.Markers} WHERE store = @row",
                    found => found.GetString(0),
                    ("row", row)
                )
                .ConfigureAwait(false)
        ).FirstOrDefault();

    /// <summary>
    /// Returns whether the store has objects that probably belong to another database. There is one exception: if some
    /// of this database's files have no content, the store is probably one that was removed with
    /// <c>actorcluster files forget</c>, and the objects are those files' contents. The exception does not apply if the
    /// marker that the store had before it was forgotten already indicated another database's objects.
    /// </summary>
    private async Task<bool> HasForeignObjectsAsync()
    {
        if (store is not IListedFileStore listed)
            return false;
        if (!await listed.KeysAsync(default).AnyAsync(GuardedFileStore.IsFileKey).ConfigureAwait(false))
            return false;
        var isLost = $"{tables.HasNoContent} AND NOT {await tables.GivenUpConditionAsync().ConfigureAwait(false)}";
        var withoutContent = $"SELECT 1 FROM {tables.FilesWithObjects} WHERE f.message >= 0 AND {isLost} LIMIT 1";
        return IndicatesEarlierUse(await RecordedAsync(ForgottenRow(store.Name)).ConfigureAwait(false))
            || await tables.ReadAsync(withoutContent, _ => true).ConfigureAwait(false) is [];
    }
}
