using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>The skeletons of display names, by which accounts are found that others could take for each other.</summary>
internal static class NameLooks
{
    /// <summary>An account without a display name has no row. The constraint serves as an index, which a restore would not copy.</summary>
    public const string Table =
        "CREATE TABLE IF NOT EXISTS sample_look(name TEXT PRIMARY KEY, skeleton TEXT NOT NULL, UNIQUE(skeleton, name))";

    /// <summary>A name without letters and digits looks only like itself.</summary>
    public static string Of(string displayName) =>
        Skeleton.Of(displayName) is { Length: > 0 } skeleton ? skeleton : displayName;

    /// <summary>Has no effect if the account has another display name by now.</summary>
    public static StoreStatement Set(StoreAddress store, string name, string displayName) =>
        new(
            displayName.Length == 0
                ? $"DELETE FROM {store.Table("sample_look")} WHERE name IN (SELECT name {WithDisplayName(store)})"
                : $"""
                INSERT INTO {store.Table("sample_look")} SELECT name, @look {WithDisplayName(store)}
                ON CONFLICT (name) DO UPDATE SET skeleton = excluded.skeleton
                """,
            ("name", name),
            ("shown", displayName),
            ("look", Of(displayName))
        );

    /// <summary>A query for the other accounts whose name or display name looks like what the account <c>a</c> is shown as.</summary>
    public static string Namesakes(StoreAddress store)
    {
        var looks = store.Table("sample_look");
        var own = $"coalesce((SELECT skeleton FROM {looks} WHERE name = a.name), a.skeleton)";
        return $"""
            SELECT o.name FROM {looks} o WHERE o.skeleton = {own} AND o.name <> a.name
            UNION ALL
            SELECT o.name FROM {store.Table("sample_account")} o WHERE o.skeleton = {own} AND o.name <> a.name
            """;
    }

    private static string WithDisplayName(StoreAddress store) =>
        $"FROM {store.Table("sample_profile")} WHERE name = @name AND display_name = @shown";
}
