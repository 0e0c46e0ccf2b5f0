using ActorCluster.Storage;

namespace ActorCluster.Legacy;

/// <summary>The tables that stay behind when the classic engine's rooms are taken over.</summary>
internal static class FormerTables
{
    /// <summary>Those that refer to others come first.</summary>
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

    /// <summary>Says that they still hold messages, and how to drop them; empty if they are gone, or never were there.</summary>
    public static async Task<string> AdviceAsync(StoreSession db, StoreAddress store)
    {
        var there = s_names.Intersect(await Migrations.TablesAsync(db, store).ConfigureAwait(false)).ToList();
        if (
            !there.Contains("journal")
            || await db.CountAsync($"SELECT count(*) FROM {store.Table("ac_taken_over")}").ConfigureAwait(false) == 0
        )
            return "";
        var drops = string.Join(' ', there.Select(name => $"DROP TABLE {store.Table(name)};"));
        return $"The tables of the classic engine still hold the messages from before the upgrade. If you no longer need that engine, run: {drops}"
            + FormerStore.At(store, db).CleanUp;
    }
}
