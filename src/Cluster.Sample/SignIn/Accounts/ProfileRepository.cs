using System.Data.Common;
using ActorCluster.Search;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Reads and changes the account data other than credentials: the display name, whether the account is locked, and the
/// admin role.
/// </summary>
/// <remarks>The methods throw <see cref="IOException"/> if the database is unavailable.</remarks>
internal sealed class ProfileRepository(SampleStore store)
{
    /// <summary>
    /// Creates the profile table. An account without a row has no display name and is not locked. <c>folded</c> is the
    /// display name, normalized for searching.
    /// </summary>
    public const string CreateTableSql =
        "CREATE TABLE IF NOT EXISTS sample_profile"
        + "(name TEXT PRIMARY KEY, display_name TEXT NOT NULL, folded TEXT NOT NULL, is_locked INTEGER NOT NULL)";

    private const int PageSize = 50;

    private const string Select = """
        SELECT a.name, coalesce(p.display_name, ''), a.is_admin, coalesce(p.is_locked, 0),
            CASE WHEN a.subject IS NULL THEN 1 ELSE 0 END
        FROM sample_account a LEFT JOIN sample_profile p ON p.name = a.name
        """;

    /// <summary>Returns the account with exactly this name, or null.</summary>
    public AccountView? Find(string name)
    {
        using var db = store.Open();
        return db.Read(ReadRow, $"{Select} WHERE a.name = @name", ("name", name)).SingleOrDefault();
    }

    /// <summary>Returns a page of accounts, sorted by name.</summary>
    /// <param name="text">A part of the name or display name; empty for all accounts.</param>
    /// <param name="after">The last name on the previous page; empty for the first page.</param>
    public AccountPage List(string text, string after)
    {
        using var db = store.Open();
        var (condition, values) = BuildSearchCondition(text);
        var found = db.Read(
            ReadRow,
            $"""
            {Select}
            WHERE a.name > @after AND {(text.Length == 0 ? "TRUE" : condition)}
            ORDER BY a.name
            LIMIT {PageSize + 1}
            """,
            [("after", after), .. values]
        );
        return new([.. found.Take(PageSize)], found.Count > PageSize ? found[PageSize - 1].Name : null);
    }

    /// <summary>
    /// Returns a SQL condition, with its parameters, that is true if the name of the account <c>a</c> or the display
    /// name in its profile <c>p</c> contains the text.
    /// </summary>
    public (string Sql, (string Name, object Value)[] Values) BuildSearchCondition(string text)
    {
        var position = store.Address.Sql.Position;
        return (
            $"((@part <> '' AND {position}(a.skeleton, @part) > 0) OR {position}(p.folded, @folded) > 0)",
            [("part", Skeleton.Of(text)), ("folded", TextFold.Fold(text))]
        );
    }

    public void SetDisplayName(string name, string displayName)
    {
        using var db = store.Open();
        db.Begin();
        db.Run(
            """
            INSERT INTO sample_profile(name, display_name, folded, is_locked) VALUES(@name, @shown, @folded, 0)
            ON CONFLICT (name) DO UPDATE SET display_name = excluded.display_name, folded = excluded.folded
            """,
            ("name", name),
            ("shown", displayName),
            ("folded", TextFold.Fold(displayName))
        );
        db.Run(DisplayNameSkeletons.Set(store.Address, name, displayName));
        db.Commit();
    }

    /// <summary>
    /// Returns the account's name and at most one other account with a similar-looking name. These are the users whose
    /// profile may gain or lose the flag <c>IsAmbiguous</c> when this account is renamed or deleted. One other account
    /// is enough: if there are several others, they also look like each other, so their flags stay set whatever happens
    /// to this account.
    /// </summary>
    public List<string> FindWithLookalike(string name)
    {
        using var db = store.Open();
        var lookalike = db.Read(
            row => row.GetString(0),
            $"""
            SELECT coalesce(({DisplayNameSkeletons.LookalikesSql(store.Address)} LIMIT 1), a.name)
            FROM sample_account a
            WHERE a.name = @name
            """,
            ("name", name)
        );
        return [.. lookalike.Union([name])];
    }

    public void SetLocked(string name, bool isLocked) =>
        RunAndEndSessions(
            name,
            $"""
            INSERT INTO sample_profile(name, display_name, folded, is_locked) VALUES(@name, '', '', {(
                isLocked ? 1 : 0
            )})
            ON CONFLICT (name) DO UPDATE SET is_locked = excluded.is_locked
            """
        );

    /// <summary>
    /// Grants or revokes the admin role. This ends the user's sessions, because a cookie keeps the roles that it was
    /// issued with.
    /// </summary>
    public void SetAdmin(string name, bool isAdmin) =>
        RunAndEndSessions(name, $"UPDATE sample_account SET is_admin = {(isAdmin ? 1 : 0)} WHERE name = @name");

    public void Delete(string name) =>
        RunAndEndSessions(
            name,
            "INSERT INTO sample_retired SELECT skeleton FROM sample_account WHERE name = @name ON CONFLICT DO NOTHING",
            "DELETE FROM sample_account WHERE name = @name",
            "DELETE FROM sample_profile WHERE name = @name",
            "DELETE FROM sample_look WHERE name = @name",
            "DELETE FROM sample_device WHERE id IN (SELECT id FROM sample_session WHERE name = @name)",
            "DELETE FROM sample_credential WHERE name = @name"
        );

    private void RunAndEndSessions(string name, params string[] statements)
    {
        using var db = store.Open();
        db.Begin();
        foreach (var sql in statements)
            db.Run(sql, ("name", name));
        SessionTable.EndAll(db, name);
        db.Commit();
    }

    private static AccountView ReadRow(DbDataReader row) =>
        new(row.GetString(0), row.GetString(1), row.GetInt32(2) != 0, row.GetInt32(3) != 0, row.GetInt32(4) != 0);
}
