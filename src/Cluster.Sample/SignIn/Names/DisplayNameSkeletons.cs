using ActorCluster.Storage;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// The SQL for the table <c>sample_look</c>, which stores the <see cref="Skeleton"/> of each display name. It is used
/// to find accounts that users could confuse with each other.
/// </summary>
internal static class DisplayNameSkeletons
{
    /// <summary>
    /// Creates the table. An account without a display name has no row. The unique constraint is there only to index
    /// <c>skeleton</c>, because restoring a backup would not recreate a separate index.
    /// </summary>
    public const string CreateTableSql =
        "CREATE TABLE IF NOT EXISTS sample_look(name TEXT PRIMARY KEY, skeleton TEXT NOT NULL, UNIQUE(skeleton, name))";

    /// <summary>
    /// Returns the value to store for a display name: its skeleton, or the name itself if it has no letters or digits.
    /// </summary>
    public static string Compute(string displayName) =>
        Skeleton.Of(displayName) is { Length: > 0 } skeleton ? skeleton : displayName;

    /// <summary>
    /// Returns the statement that stores or removes a display name's skeleton. It has no effect if the account's
    /// display name has changed in the meantime. In the SQL, <c>@look</c> is the skeleton and <c>@shown</c> the display
    /// name.
    /// </summary>
    public static StoreStatement Set(StoreAddress store, string name, string displayName) =>
        new(
            displayName.Length == 0
                ? $"DELETE FROM {store.Table("sample_look")} WHERE name IN (SELECT name {WithDisplayName(store)})"
                : $"""
                INSERT INTO {store.Table("sample_look")}(name, skeleton) SELECT name, @look {WithDisplayName(store)}
                ON CONFLICT (name) DO UPDATE SET skeleton = excluded.skeleton
                """,
            ("name", name),
            ("shown", displayName),
            ("look", Compute(displayName))
        );

    /// <summary>
    /// Returns a subquery for the other accounts whose name or display name looks like one account's display name, or
    /// like its name if it has none. The outer query must select that account from <c>sample_account</c> under the
    /// alias <c>a</c>.
    /// </summary>
    public static string LookalikesSql(StoreAddress store)
    {
        var skeletonTable = store.Table("sample_look");
        var ownSkeleton = $"coalesce((SELECT skeleton FROM {skeletonTable} WHERE name = a.name), a.skeleton)";
        return $"""
            SELECT o.name FROM {skeletonTable} o WHERE o.skeleton = {ownSkeleton} AND o.name <> a.name
            UNION ALL
            SELECT o.name FROM {store.Table("sample_account")} o WHERE o.skeleton = {ownSkeleton} AND o.name <> a.name
            """;
    }

    private static string WithDisplayName(StoreAddress store) =>
        $"FROM {store.Table("sample_profile")} WHERE name = @name AND display_name = @shown";
}
