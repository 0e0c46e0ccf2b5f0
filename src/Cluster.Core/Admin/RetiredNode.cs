using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Removes what the database keeps about a node that will not come back.</summary>
internal static class RetiredNode
{
    /// <summary>Removes its past incarnations, its mode and its pins, and frees controllers that wait for it. Events and the audit log stay.</summary>
    /// <param name="db">In a transaction.</param>
    /// <param name="store">Whose it is.</param>
    /// <param name="name">In any case.</param>
    public static async Task<Outcome> ForgetAsync(StoreSession db, StoreAddress store, string name)
    {
        var incarnations = store.Table("ac_life");
        if (
            await db.CountAsync(
                    $"SELECT count(*) FROM {incarnations} WHERE lower(name) = lower(@name) AND state <> 'Out'",
                    ("name", name)
                )
                .ConfigureAwait(false) > 0
        )
            return new(false, $"{name} is a member. Stop it first.");

        var found = await db.RunAsync(
                $"DELETE FROM {incarnations} WHERE lower(name) = lower(@name) AND state = 'Out'",
                ("name", name)
            )
            .ConfigureAwait(false);
        found += await db.RunAsync(
                $"UPDATE {store.Table("ac_controller")} SET node = '' WHERE lower(node) = lower(@name)",
                ("name", name)
            )
            .ConfigureAwait(false);
        var settings = new SettingTable(store, db);
        // Twice: the first reset takes back an operator's value, the second the one that the node had brought.
        for (var layer = 0; layer < 2; layer++)
        {
            var keys = KeysOf(await settings.ReadAsync().ConfigureAwait(false), name);
            if (keys.Count > 0)
                await settings
                    .OrderAsync(_ => keys.Select(key => new KeyValuePair<string, string?>(key, null)))
                    .ConfigureAwait(false);
            found += keys.Count;
        }

        return found > 0
            ? new(true, $"{name} is forgotten.")
            : new(false, $"Nothing is known of a node called {name}.");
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
