using System.Security.Cryptography;

namespace ActorCluster.Files;

/// <summary>An object with a random key, which the database records, so that all processes can tell the store from any other.</summary>
/// <remarks>An unmounted share or a mistyped prefix looks like an empty store, which takes writes and confirms deletions.</remarks>
internal sealed class StoreMarker(IFileStore store, FileTables tables, FileOwners owners)
{
    private const string Plain = "marker-";
    private const string OfUsedStore = "marker-used-";

    /// <summary>Whether the store had objects, which no lost file explains, when it got that marker.</summary>
    public static bool IsOfUsedStore(string? key) => key?.StartsWith(OfUsedStore, StringComparison.Ordinal) == true;

    /// <summary>The random part of a marker's key.</summary>
    public static string IdOf(string key) => key.Split('-')[^1];

    /// <summary>The row in <see cref="FileTables.Markers"/> with the marker that a store had when it was last forgotten.</summary>
    public static string ForgottenRow(string store) => $"{store} forgotten";

    /// <param name="mayMark">
    /// Whether it may adopt a store in which this cluster needs nothing. The tool may not, since nodes must be able to read it.
    /// </param>
    /// <exception cref="IOException">The store lacks it.</exception>
    public async Task ExpectAsync(bool mayMark)
    {
        var recorded = await RecordedAsync().ConfigureAwait(false);
        if (await IsThereAsync(recorded).ConfigureAwait(false))
            return;
        var (isOwn, values) = await owners.IsOwnAsync("o.owner").ConfigureAwait(false);

        // The rows of what another cluster has replaced or deleted, as a restore leaves them, are no use of the store.
        var unused =
            $"NOT EXISTS (SELECT 1 FROM {tables.Objects} o WHERE o.store = @store AND ({isOwn} OR {tables.IsNeeded}))";
        var isUnused =
            recorded is null
            || (
                await tables
                    .ReadAsync($"SELECT {unused}", row => row.GetBoolean(0), [.. values, ("store", store.Name)])
                    .ConfigureAwait(false)
            )[0];
        if (mayMark && isUnused)
        {
            var isUsed = await HasOthersObjectsAsync().ConfigureAwait(false);
            var key = await WriteAsync(isUsed ? OfUsedStore : Plain).ConfigureAwait(false);
            await RecordAsync(key, unused, values).ConfigureAwait(false);
            recorded = await RecordedAsync().ConfigureAwait(false);
            if (await IsThereAsync(recorded).ConfigureAwait(false))
                return;
        }

        throw new IOException(
            recorded is null
                ? "No node has reached it yet. Configure it on the nodes first, and give them a minute."
                : $"It lacks the object {recorded}, so it is not mounted, or is not the one that "
                    + (
                        isUnused
                            ? "the nodes use."
                            : "has the files. If only that object was deleted, create it with any text (in a folder, below ma/). "
                                + $"If the store is gone for good, run: actorcluster files forget {store.Name}"
                    )
        );
    }

    /// <summary>Writes a new one, and returns its key.</summary>
    public async Task<string> WriteAsync(string beginning = Plain, string? id = null)
    {
        var key = GuardedFileStore.Checked(
            $"{beginning}{id ?? RandomNumberGenerator.GetHexString(16, lowercase: true)}"
        );
        var text = "ActorCluster keeps files here. Do not delete this one.\n"u8.ToArray();
        await store.WriteAsync(key, new MemoryStream(text), text.Length, default).ConfigureAwait(false);
        return key;
    }

    /// <param name="key">Of <see cref="WriteAsync"/>.</param>
    /// <param name="replacesIf">The condition on which it replaces another one.</param>
    /// <param name="values">The parameters of that condition.</param>
    public Task RecordAsync(string key, string replacesIf = "TRUE", params (string, object)[] values) =>
        tables.WriteAsync(
            $"""
            INSERT INTO {tables.Markers}(store, marker) VALUES(@store, @marker)
            ON CONFLICT (store) DO UPDATE SET marker = excluded.marker WHERE {replacesIf}
            """,
            [.. values, ("store", store.Name), ("marker", key)]
        );

    public Task<string?> RecordedAsync() => RecordedAsync(store.Name);

    public async Task<bool> IsThereAsync(string? key)
    {
        if (key is null)
            return false;
        await using var marker = await store
            .OpenAsync(GuardedFileStore.Checked(key), 0, 1, default)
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

    /// <summary>Files without a content explain the objects of a store that was forgotten, unless that had others' objects too.</summary>
    private async Task<bool> HasOthersObjectsAsync()
    {
        if (store is not IListedFileStore listed)
            return false;
        if (!await listed.KeysAsync(default).AnyAsync(GuardedFileStore.IsOfFile).ConfigureAwait(false))
            return false;
        var isLost = $"{tables.HasNoContent} AND NOT {await tables.IsGivenUpAsync().ConfigureAwait(false)}";
        var withoutContent = $"SELECT 1 FROM {tables.FilesWithObjects} WHERE f.message >= 0 AND {isLost} LIMIT 1";
        return IsOfUsedStore(await RecordedAsync(ForgottenRow(store.Name)).ConfigureAwait(false))
            || await tables.ReadAsync(withoutContent, _ => true).ConfigureAwait(false) is [];
    }
}
