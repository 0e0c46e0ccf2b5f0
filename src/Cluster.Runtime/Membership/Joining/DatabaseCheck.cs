using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Membership;

/// <summary>
/// Rejects the node's start if the database is only partly restored, has the schema of a newer release, is in use by a
/// node that is too old, or is not the database that this node used before.
/// </summary>
/// <param name="store">The database.</param>
/// <param name="known">The record of the database that the node used before; null if it keeps none.</param>
internal sealed class DatabaseCheck(StoreAddress store, KnownStore? known) : IPreparationStep
{
    public static readonly IReadOnlyList<Migration> Schema =
    [
        NodeSchema.First,
        new("store", 1, KnownStore.Statements),
        new("store", 2, StoreOrigin.Statements),
    ];

    private string _id = "";

    /// <summary>Shows whether the database was copied or moved; null before the migrations have run.</summary>
    public StoreOrigin? Origin { get; private set; }

    public async Task BeforeMigrationsAsync(StoreSession db)
    {
        var location = StoreLocation.Describe(store);
        if (await Migrations.ExistsAsync(db, store, StorePreparation.RestoreMarkerTable).ConfigureAwait(false))
            throw new ClusterStartException(StorePreparation.DescribeIncompleteRestore(store));
        if (!await Migrations.ExistsAsync(db, store, "ac_cluster").ConfigureAwait(false))
            return;

        var version = await db.CountAsync($"SELECT coalesce(max(schema_version), 1) FROM {store.Table("ac_cluster")}")
            .ConfigureAwait(false);
        if (version > NodeSchema.Version)
            throw new ClusterStartException(
                $"{location} has schema version {version}; this build knows up to {NodeSchema.Version}. "
                    + "Start the newer release that wrote it, or name another database."
            );
        if (await TooOldNodes.FindRunningAsync(db, store).ConfigureAwait(false) is { } refusal)
            throw new ClusterStartException(refusal);
    }

    public async Task<string?> AfterMigrationsAsync(StoreSession db)
    {
        _id = (string)(await db.ScalarAsync($"SELECT id FROM {store.Table("ac_store")}").ConfigureAwait(false))!;
        known?.Check(_id);
        Origin = await StoreOrigin.ReadAsync(db, store).ConfigureAwait(false);
        return null;
    }

    public Task CommittedAsync(StoreSession db)
    {
        known?.Record(_id);
        return Task.CompletedTask;
    }
}
