using ActorCluster.Storage;
using Npgsql;

namespace ActorCluster.Persistence;

/// <summary>
/// Checks and repairs the PostgreSQL sequence that assigns journal positions. Logical replication copies rows but not
/// the sequence, which then lags behind them.
/// </summary>
/// <remarks>
/// A new row with a position below the highest would be skipped by the cursors of the feed and the search index.
/// </remarks>
internal sealed class JournalSequence(StoreAddress store)
{
    private const string Marker = "the sequence of ordering is behind the journal";

    private readonly string _journal = store.Table(JournalSchema.Journal);

    /// <summary>
    /// An expression for the <c>RETURNING</c> clause of an insert. It fails the insert unless the new positions are
    /// above all visible ones.
    /// </summary>
    /// <remarks>
    /// Plain SQL cannot raise an error, so the expression provokes one by casting a text to a number.
    /// </remarks>
    public string Guard => $"CAST(CASE WHEN ordering <= {Highest} THEN '{Marker}' END AS integer)";

    /// <summary>The instruction for the operator, if the node cannot repair the sequence itself.</summary>
    public string Fix =>
        "Run this as the owner of the sequence: "
        + $"SELECT setval(pg_get_serial_sequence('{_journal}', 'ordering'), max(ordering)) FROM {_journal}";

    private string Highest => $"(SELECT max(ordering) FROM {_journal})";

    public static bool IsGuardError(PostgresException error) =>
        error.SqlState == PostgresErrorCodes.InvalidTextRepresentation
        && error.MessageText.Contains(Marker, StringComparison.Ordinal);

    /// <summary>
    /// Returns whether the sequence lags behind the rows, without changing it; null if the database role may not read
    /// it.
    /// </summary>
    public async Task<bool?> IsBehindAsync(StoreSession db)
    {
        var found = await db.ReadAsync(
                row => (Name: row.GetString(0), IsReadable: row.GetBoolean(1)),
                """
                SELECT name, has_sequence_privilege(name, 'SELECT')
                FROM pg_get_serial_sequence(@journal, 'ordering') name
                WHERE name IS NOT NULL
                """,
                ("journal", _journal)
            )
            .ConfigureAwait(false);
        if (found is not [var sequence])
            return false;
        if (!sequence.IsReadable)
            return null;
        return await db.ScalarAsync($"SELECT last_value + CAST(is_called AS integer) <= {Highest} FROM {sequence.Name}")
            .ConfigureAwait(false)
            is true;
    }

    /// <summary>
    /// Raises the sequence to the highest position if it is behind. It takes no lock, because <see cref="Guard"/> fails
    /// any insert that gets too low a position through a race.
    /// </summary>
    /// <exception cref="NpgsqlException">The sequence is behind, and the database role may not change it.</exception>
    public async Task CatchUpAsync(StoreSession db)
    {
        var isBehind = await IsBehindAsync(db).ConfigureAwait(false)
            ?? await IsBehindByTrialAsync(db).ConfigureAwait(false);
        if (!isBehind)
            return;
        try
        {
            var raised = await db.ScalarAsync(
                    $"""
                    SELECT setval(name, {Highest})
                    FROM pg_get_serial_sequence(@journal, 'ordering') name
                    WHERE nextval(name) <= {Highest}
                    """,
                    ("journal", _journal)
                )
                .ConfigureAwait(false);
            if (raised is long position)
                store.Health.SequenceRaised(position);
        }
        catch (PostgresException denied) when (denied.SqlState == PostgresErrorCodes.InsufficientPrivilege)
        {
            throw new NpgsqlException(
                $"The journal's sequence is behind its rows, and this role may not raise it. {Fix}"
            );
        }
    }

    /// <summary>
    /// Checks the sequence by an insert that is rolled back. An insert needs no privilege on the sequence.
    /// </summary>
    private async Task<bool> IsBehindByTrialAsync(StoreSession db)
    {
        await using var transaction = await db.BeginAsync().ConfigureAwait(false);
        return await db.ScalarAsync(
                $"""
                WITH trial AS (
                    INSERT INTO {_journal}(persistence_id, sequence_number, created, message, deleted)
                    VALUES(@id, 1, 0, '', TRUE)
                    ON CONFLICT DO NOTHING RETURNING ordering)
                SELECT coalesce((SELECT ordering FROM trial), 0) <= {Highest}
                """,
                ("id", $"room/\u0001trial {Guid.NewGuid():n}")
            )
            .ConfigureAwait(false)
            is true;
    }
}
