using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>The table with one row: the claim from which the first default user id was taken.</summary>
internal static class UserIdSourceTable
{
    private const string Name = "ac_user_id_source";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [$"CREATE TABLE IF NOT EXISTS {store.Table(Name)}(number INTEGER PRIMARY KEY, claim TEXT NOT NULL)"];

    public static StoreStatement Select(StoreAddress store) => new($"SELECT claim FROM {store.Table(Name)}");

    public static StoreStatement AddIfFirst(StoreAddress store, string claim) =>
        new($"INSERT INTO {store.Table(Name)} VALUES(1, @claim) ON CONFLICT DO NOTHING", ("claim", claim));
}
