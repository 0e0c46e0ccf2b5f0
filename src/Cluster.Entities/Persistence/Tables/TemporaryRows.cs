using ActorCluster.Storage;

namespace ActorCluster.Persistence;

/// <summary>
/// The journal rows that a starting node writes and deletes again. They take positions from 0 downwards, where no
/// reader looks. Among the other rows, SQLite would reuse their positions after a query had passed them, and on
/// PostgreSQL they would leave a gap at which queries wait.
/// </summary>
internal static class TemporaryRows
{
    public const string IdPrefix = "room/\u0001";

    /// <summary>The position of a new row on SQLite.</summary>
    public const string SqlitePosition =
        $"(SELECT coalesce(min(ordering) - 1, 0) FROM {JournalSchema.Journal} WHERE ordering <= 0)";

    /// <summary>The position of a new row on PostgreSQL. It is random, because nodes write concurrently.</summary>
    public const string PostgresPosition = "-CAST(random() * 1e15 AS bigint)";

    public static bool Has(string id) => id.StartsWith(IdPrefix, StringComparison.Ordinal);

    /// <summary>Returns the statements that delete the events of a temporary actor.</summary>
    public static IEnumerable<StoreStatement> Delete(StoreAddress store, string id)
    {
        var journal = store.Table(JournalSchema.Journal);
        yield return new($"DELETE FROM {journal} WHERE persistence_id = @id", ("id", id));
        // SQLite gives a new row the highest position plus one, so the highest must never be negative.
        if (!store.IsPostgres)
            yield return new(
                $"""
                UPDATE {journal} SET ordering = 0
                WHERE ordering < 0 AND ordering = (SELECT max(ordering) FROM {journal})
                """
            );
    }
}
