using ActorCluster.Storage;

namespace ActorCluster.ChatRooms;

/// <summary>
/// The encrypted claims of each user's latest sign-in, with which the policy decides about their notices.
/// </summary>
internal static class ClaimTable
{
    public const string Name = "ac_claims";

    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [$"CREATE TABLE IF NOT EXISTS {store.Table(Name)}(user_name TEXT PRIMARY KEY, data TEXT NOT NULL)"];

    public static StoreStatement Select(StoreAddress store, string user) =>
        new($"SELECT data FROM {store.Table(Name)} WHERE user_name = @user", ("user", user))
        {
            IsLookup = true,
            ForcesIndex = true,
        };

    public static StoreStatement Set(StoreAddress store, string user, string data) =>
        new(
            $"""
            INSERT INTO {store.Table(Name)}(user_name, data) VALUES(@user, @data)
            ON CONFLICT (user_name) DO UPDATE SET data = excluded.data
            """,
            ("user", user),
            ("data", data)
        );
}
