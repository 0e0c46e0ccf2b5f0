using ActorCluster.Storage;

namespace ActorCluster.UserData;

/// <summary>
/// The tables of the package ActorCluster.WebPush. They are declared here, so that an erasure and an export cover them
/// on a node without that package too.
/// </summary>
internal static class PushTables
{
    /// <summary>The key pairs with which the cluster identifies itself to push services.</summary>
    public const string Keys = "ac_push_key";

    /// <summary>The browsers that have subscribed. <c>is_admin</c> is as of the subscription.</summary>
    public const string Devices = "ac_push_device";

    /// <summary>
    /// The pushes that wait, at most one for a device and a room. They hold no text. One about reports has an empty
    /// <c>room</c>, and a report's id as <c>seq</c>.
    /// </summary>
    public const string Waiting = "ac_push";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table(Keys)}(number BIGINT PRIMARY KEY, data TEXT NOT NULL)",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Devices)}(
                    id TEXT PRIMARY KEY, user_name TEXT NOT NULL, service TEXT NOT NULL, key_number BIGINT NOT NULL,
                    data TEXT NOT NULL, keep_until BIGINT NOT NULL, is_admin INTEGER NOT NULL)
                """,
            $"CREATE INDEX IF NOT EXISTS {Devices}_user ON {store.Table(Devices)}(user_name)",
            $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Waiting)}(
                    user_name TEXT NOT NULL, device TEXT NOT NULL, room TEXT NOT NULL, seq BIGINT NOT NULL,
                    at BIGINT NOT NULL, due BIGINT NOT NULL, attempts INTEGER NOT NULL,
                    PRIMARY KEY(user_name, device, room))
                """,
            $"CREATE INDEX IF NOT EXISTS {Waiting}_due ON {store.Table(Waiting)}(due)",
        ];

    /// <summary>Selects the push service of each of a user's devices.</summary>
    public static StoreStatement ServicesOf(StoreAddress store, string user) =>
        new($"SELECT service FROM {store.Table(Devices)} WHERE user_name = @user ORDER BY service", ("user", user));
}
