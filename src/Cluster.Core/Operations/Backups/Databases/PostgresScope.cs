namespace ActorCluster.Backups;

/// <summary>
/// Detects data that an intact backup of PostgreSQL still lacks: other schemas, or recent commits on a stale standby.
/// </summary>
internal static class PostgresScope
{
    /// <summary>
    /// Running nodes commit every few seconds, so a standby that has replayed nothing for this long is stale.
    /// </summary>
    private const string StaleAfter = "5 minutes";

    /// <summary>
    /// Returns a note that names the schemas which have tables but belong to no cluster. Returns null if there are
    /// none, and for SQLite.
    /// </summary>
    public static async Task<string?> OtherSchemasAsync(BulkConnection source) =>
        !source.Address.IsPostgres
            ? null
            : await source
                .Db.ScalarAsync(
                    """
                    SELECT 'not in the backup: the tables of the schema '
                        || string_agg(schemaname, ', ' ORDER BY schemaname)
                    FROM (
                        SELECT schemaname FROM pg_tables
                        WHERE schemaname <> 'information_schema' AND NOT starts_with(schemaname, 'pg_')
                        GROUP BY 1 HAVING NOT bool_or(tablename = 'ac_store')) others
                    """
                )
                .ConfigureAwait(false) as string;

    /// <summary>
    /// Returns whether the server is a standby that has not replayed a commit recently, so that its data may be of any
    /// age.
    /// </summary>
    public static async Task<bool> IsStaleAsync(BulkConnection source) =>
        source.Address.IsPostgres
        && await source
            .Db.ScalarAsync(
                $"""
                SELECT pg_is_in_recovery()
                    AND coalesce(pg_last_xact_replay_timestamp() < now() - interval '{StaleAfter}', TRUE)
                """
            )
            .ConfigureAwait(false)
            is true;
}
