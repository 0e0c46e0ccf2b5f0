using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>The classic engine's tables, which remain in the database after its rooms have been taken over.</summary>
internal static class TakenOverTables
{
    /// <summary>
    /// The table names in an order in which they can be dropped: tables that refer to others come first.
    /// </summary>
    private static readonly string[] s_names =
    [
        "journal",
        "snapshot",
        "timer",
        "shard_log",
        "shard",
        "shard_type",
        "view_log",
        "member",
        "setting",
        "cluster",
        "schema_version",
    ];

    /// <summary>
    /// Returns a note that the tables still hold messages, and how to drop them. Returns an empty string if they do not
    /// exist or were not taken over.
    /// </summary>
    public static async Task<string> AdviceAsync(StoreSession db, StoreAddress store)
    {
        var existing = s_names.Intersect(await Migrations.TablesAsync(db, store).ConfigureAwait(false)).ToList();
        if (
            !existing.Contains("journal")
            || await db.CountAsync($"SELECT count(*) FROM {store.Table("ac_taken_over")}").ConfigureAwait(false) == 0
        )
            return "";
        var drops = string.Join(' ', existing.Select(name => $"DROP TABLE {store.Table(name)};"));
        return "The tables of the classic engine still hold the messages from before the upgrade. "
            + $"If you no longer need that engine, run: {drops}"
            + ClassicStore.Create(store, db).CleanUpSql;
    }
}
