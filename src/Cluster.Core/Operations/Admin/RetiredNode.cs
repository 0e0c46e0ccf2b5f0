using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Removes the database's records of a node that is permanently retired.</summary>
internal static class RetiredNode
{
    /// <summary>
    /// Removes a node's past incarnations (runs), its mode setting, and the settings that pin shards to it. Controllers
    /// (cluster singletons) that are waiting for the node to return may then start elsewhere. Events and the audit log
    /// are kept.
    /// </summary>
    /// <param name="db">A database session with an open transaction.</param>
    /// <param name="store">The database's address.</param>
    /// <param name="name">The node's name, case-insensitive.</param>
    public static async Task<Outcome> ForgetAsync(StoreSession db, StoreAddress store, string name)
    {
        // The membership table has a row for each incarnation. The state 'Out' means that it was downed or has left.
        var incarnations = store.Table("ac_life");
        if (
            await db.CountAsync(
                    $"SELECT count(*) FROM {incarnations} WHERE lower(name) = lower(@name) AND state <> 'Out'",
                    ("name", name)
                )
                .ConfigureAwait(false) > 0
        )
            return new(false, $"{name} is a member. Stop it first.");

        var changedCount = await db.RunAsync(
                $"DELETE FROM {incarnations} WHERE lower(name) = lower(@name) AND state = 'Out'",
                ("name", name)
            )
            .ConfigureAwait(false);
        changedCount += await db.RunAsync(
                $"UPDATE {store.Table("ac_controller")} SET node = '' WHERE lower(node) = lower(@name)",
                ("name", name)
            )
            .ConfigureAwait(false);
        var settings = new SettingTable(store, db);
        // A shared setting has two layers: an operator's value overrides the value from the nodes' configuration. A
        // reset removes only the upper layer, so reset twice.
        for (var layer = 0; layer < 2; layer++)
        {
            var keys = KeysOf(await settings.ReadAsync().ConfigureAwait(false), name);
            if (keys.Count > 0)
                await settings
                    .ApplyOperatorChangesAsync(_ => keys.Select(key => new KeyValuePair<string, string?>(key, null)))
                    .ConfigureAwait(false);
            changedCount += keys.Count;
        }

        return changedCount > 0
            ? new(true, $"The records of {name} were removed.")
            : new(false, $"The cluster has no record of a node called {name}.");
    }

    private static List<string> KeysOf(LiveSettings live, string name) =>
        [
            .. live
                .Options.Pins.Where(pin => pin.Value.Equals(name, StringComparison.OrdinalIgnoreCase))
                .Select(pin => LiveOptions.PinKey(pin.Key))
                .Append(LiveOptions.ModeKey(name))
                .Where(live.IsSet),
        ];
}
