using System.Text.RegularExpressions;
using ActorCluster.Storage;
using Microsoft.Data.Sqlite;

namespace ActorCluster.Persistence;

/// <summary>
/// The application's tables that may need a collation, function or module which only its own connections have. It may
/// also have replaced a built-in one, so other connections must neither rebuild nor judge the order of their indexes.
/// </summary>
/// <remarks>
/// A database with such a table is backed up page by page, including free pages with what a connection without
/// <c>secure_delete</c> has deleted. <c>check</c> and <c>verify</c> do not compare the table with its indexes. They
/// skip it if it is unreadable or <c>WITHOUT ROWID</c>, and <c>check</c> then names it in a warning.
/// </remarks>
internal static partial class SqliteCustomTables
{
    /// <summary>The result code <c>SQLITE_ERROR</c>. Damage and failures of the disk have other codes.</summary>
    private const int CannotCompile = 1;

    public static async Task<HashSet<string>> FindAsync(StoreSession db)
    {
        var definitions = await db.ReadAsync(
                row => (Table: row.GetString(0), Sql: row.GetString(1)),
                "SELECT tbl_name, sql FROM sqlite_master WHERE type IN ('table', 'index') AND sql IS NOT NULL"
            )
            .ConfigureAwait(false);
        return definitions
            .Where(one => !ClusterTables.Includes(one.Table) && CollationOrExpression().IsMatch(one.Sql))
            .Select(one => one.Table)
            .ToHashSet(StringComparer.OrdinalIgnoreCase);
    }

    /// <summary>Returns whether a statement has failed because only the application can read its table.</summary>
    public static bool IsUnreadable(string table, SqliteException cause) =>
        cause.SqliteErrorCode == CannotCompile && !ClusterTables.Includes(table);

    /// <summary>
    /// Checks the whole database, but only the pages of custom tables. Returns the damage, which is null if there is
    /// none, and the tables that only the application can check.
    /// </summary>
    public static async Task<(string? Damage, List<string> Skipped)> FindDamageAsync(StoreSession db)
    {
        var custom = await FindAsync(db).ConfigureAwait(false);
        if (custom.Count == 0)
            return (await CheckAsync("integrity_check(1)").ConfigureAwait(false), []);
        var tables = await db.ReadAsync(
                row => (Name: row.GetString(0), IsAnIndex: row.GetBoolean(1)),
                "SELECT name, wr FROM pragma_table_list WHERE schema = 'main' AND type <> 'view'"
            )
            .ConfigureAwait(false);
        var skipped = tables
            .Where(table => table.IsAnIndex)
            .Select(table => table.Name)
            .Where(custom.Contains)
            .ToList();
        foreach (var name in tables.Select(table => table.Name).Except(skipped).ToList())
        {
            var check = custom.Contains(name) ? "quick_check" : "integrity_check";
            try
            {
                if (await CheckAsync($"{check}({ClusterTables.Quoted(name)})").ConfigureAwait(false) is { } damage)
                    return (damage, skipped);
            }
            catch (SqliteException cause) when (IsUnreadable(name, cause))
            {
                skipped.Add(name);
            }
        }

        return (null, skipped);

        async Task<string?> CheckAsync(string pragma) =>
            await db.ScalarAsync($"PRAGMA {pragma}").ConfigureAwait(false) is string damage and not "ok"
                ? damage
                : null;
    }

    /// <summary>A needless match only makes a backup larger, and a check less thorough.</summary>
    [GeneratedRegex(
        @"\b(COLLATE|CHECK|AS|VIRTUAL|LIKE|GLOB|REGEXP|MATCH)\b|^CREATE (UNIQUE )?INDEX [^(]*\([^(]*\(",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex CollationOrExpression();
}
