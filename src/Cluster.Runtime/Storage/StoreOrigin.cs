namespace ActorCluster.Storage;

/// <summary>
/// Compares a database's identity with the identity that it had when nodes last used it. The earlier identity is stored
/// in the database, so it is copied along, and a difference reveals a copy or a move.
/// </summary>
/// <param name="CurrentIdentity">The current identity; see <see cref="StoreEngine.IdentityAsync"/>.</param>
/// <param name="RecordedIdentity">The identity when nodes last used the database; null if none is recorded.</param>
internal sealed record StoreOrigin(string CurrentIdentity, string? RecordedIdentity)
{
    public const string Table = "ac_origin";

    /// <summary>
    /// Whether the database was copied or moved. A disk snapshot or a standby keeps its server's identity, and is not
    /// detected.
    /// </summary>
    public bool HasMoved => RecordedIdentity is not null && RecordedIdentity != CurrentIdentity;

    public string? Warning =>
        HasMoved
            ? "The database is a copy, or was moved or upgraded: nodes last used it in another location. "
                + "If the original will not run again, confirm that with 'actorcluster files adopt --yes'. "
                + "If the original still runs, these are two clusters, and both run the jobs that were queued. "
                + "Then stop this node, unless that is intended."
            : null;

    /// <summary>
    /// Returns the statements that create the table. Its column <c>place</c> holds the recorded identity.
    /// </summary>
    public static IEnumerable<string> Statements(StoreAddress store) =>
        [
                // The column "one" restricts the table to a single row.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table(Table)}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), place TEXT NOT NULL)
                """,
        ];

    public static async Task<StoreOrigin> ReadAsync(StoreSession db, StoreAddress store) =>
        new(
            await store.Engine.IdentityAsync(db, store).ConfigureAwait(false),
            await db.ScalarAsync($"SELECT place FROM {store.Table(Table)}").ConfigureAwait(false) as string
        );

    public Task<int> WriteAsync(StoreSession db, StoreAddress store) =>
        db.RunAsync(
            $"""
            INSERT INTO {store.Table(Table)}(one, place) VALUES(1, @place)
            ON CONFLICT (one) DO UPDATE SET place = excluded.place
            """,
            ("place", CurrentIdentity)
        );
}
