using ActorCluster.Entities;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

/// <summary>Takes file stores over from another database, and forgets stores that are gone.</summary>
internal static class StoreOwnership
{
    /// <summary>
    /// Makes this database the owner of all objects, and records that in each store. The database that used the store
    /// before is then <i>retired</i>, and may no longer change it; see <see cref="StoreAdoption"/>.
    /// </summary>
    /// <returns>
    /// A message for each store in which the previous database may not have been retired, and whether the write failed
    /// in a store that is configured in this process.
    /// </returns>
    public static async Task<(List<string> Faults, bool HasGivenStoreFailed)> AdoptAsync(FileContents contents)
    {
        await contents.Owners.AdoptAllAsync().ConfigureAwait(false);
        var stores = contents.Stores;
        var configured = stores.External.Select(store => store.Name).ToList();
        List<string> errors = [];
        var hasFailed = false;
        foreach (var name in (await stores.ReadMarkedNamesAsync().ConfigureAwait(false)).Union(configured))
        {
            if (stores.IsOutOfReach(name))
            {
                errors.Add(
                    $"The tool cannot reach the store '{name}', "
                        + "so nodes on the previous database could still delete there."
                );
                continue;
            }

            try
            {
                if (
                    await ((GuardedFileStore)stores.Get(name)).RecordAdoptionAsync().ConfigureAwait(false) is { } reason
                )
                    errors.Add(reason);
            }
            catch (CallFailedException cause) when (cause.FileStore is not null)
            {
                hasFailed |= configured.Contains(name, StringComparer.OrdinalIgnoreCase);
                errors.Add(
                    $"The previous database can still delete in the store '{name}'. "
                        + "If that store is in use, run files adopt with it. "
                        + cause.Message
                );
            }
        }

        return (errors, hasFailed);
    }

    /// <summary>
    /// Forgets a store that is permanently gone, so that deletions no longer wait for it. Its files are lost, except
    /// those that still have a copy from before a move.
    /// </summary>
    public static async Task ForgetAsync(FileContents contents, string store)
    {
        var tables = contents.Tables;
        var (isOwn, values) = await contents.Owners.OwnedConditionAsync("o.owner").ConfigureAwait(false);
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
}
