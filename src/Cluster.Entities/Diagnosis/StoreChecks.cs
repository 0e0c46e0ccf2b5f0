using System.Data.Common;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

/// <summary>
/// Read-only checks that the database can uphold the cluster's guarantees. Each check returns a finding for each
/// problem.
/// </summary>
internal abstract class StoreChecks(StoreSession db, StoreAddress store)
{
    /// <summary>
    /// The unique keys that make the second of two conflicting writers fail. The columns are in alphabetical order.
    /// </summary>
    private static readonly (string Table, string Columns)[] s_requiredKeys =
    [
        (JournalSchema.Journal, "persistence_id, sequence_number"),
        (JournalSchema.Snapshots, "persistence_id, sequence_number"),
        ("ac_cluster", "one"),
        ("ac_life", "id"),
        ("ac_controller", "name"),
        ("ac_lease", "name"),
        ("ac_member", "room, user_name"),
    ];

    private readonly string _journal = store.Table(JournalSchema.Journal);

    protected StoreSession Db { get; } = db;

    protected StoreAddress Store { get; } = store;

    public static StoreChecks For(StoreSession db, StoreAddress store) =>
        store.IsPostgres ? new PostgresStoreChecks(db, store) : new SqliteStoreChecks(db, store);

    public Task<HashSet<string>> TablesAsync() => Migrations.TablesAsync(Db, Store);

    /// <summary>
    /// Finds tables that have lost their unique key, for example because only their rows were copied. This check is
    /// fast.
    /// </summary>
    public async Task<List<Finding>> CheckKeysAsync()
    {
        var columns = await Db.ReadAsync(
                row => (Table: row.GetString(0), Key: row.GetString(1), Column: row.GetString(2)),
                Store.Sql.UniqueKeyColumns,
                ("schema", Store.Schema)
            )
            .ConfigureAwait(false);
        var existingKeys = columns
            .GroupBy(
                c => (c.Table, c.Key),
                (index, indexColumns) =>
                    (index.Table, string.Join(", ", indexColumns.Select(c => c.Column).Order(StringComparer.Ordinal)))
            )
            .ToHashSet();
        var tables = await TablesAsync().ConfigureAwait(false);
        return
        [
            .. s_requiredKeys
                .Where(required => tables.Contains(required.Table) && !existingKeys.Contains(required))
                .Select(required => new Finding(
                    Codes.NoUniqueKey,
                    IsFault: true,
                    $"{required.Table} has no unique key, so two owners could both write. "
                        + $"Run: CREATE UNIQUE INDEX {required.Table}_key "
                        + $"ON {Store.Table(required.Table)}({required.Columns})"
                )),
        ];
    }

    /// <summary>
    /// Finds server settings that can lose acknowledged messages or make writes fail. This check is fast.
    /// </summary>
    public abstract Task<List<Finding>> CheckServerAsync();

    /// <summary>
    /// Checks that the sequence that assigns journal positions is not behind the journal's rows. This check is fast.
    /// </summary>
    public abstract Task<List<Finding>> CheckSequenceAsync();

    /// <summary>Finds corruption by making the database read all its data. This check is slow.</summary>
    public async Task<List<Finding>> CheckIntegrityAsync()
    {
        try
        {
            return await ReadAllAsync().ConfigureAwait(false);
        }
        catch (DbException cause) when (StoreErrors.DamageIn(cause) is not null)
        {
            return [Finding.ForDamage(StoreErrors.Describe(cause))];
        }
    }

    /// <summary>
    /// Finds duplicate sequence numbers among the given number of newest events. They can occur only in a journal
    /// without its unique key.
    /// </summary>
    public Task<List<Finding>> FindDuplicateEventsAsync(long newest = long.MaxValue) =>
        Db.ReadAsync(
            row => new Finding(
                Codes.TwoWriters,
                IsFault: true,
                $"Two owners have written {row.GetString(0)}, from event {row.GetInt64(1)} on. "
                    + $"Stop all nodes, keep one row for each number, and give {JournalSchema.Journal} its key."
            ),
            $"""
            SELECT persistence_id, min(sequence_number)
            FROM (
                SELECT persistence_id, sequence_number
                FROM {_journal}
                WHERE ordering > (SELECT max(ordering) FROM {_journal}) - @newest
                GROUP BY 1, 2
                HAVING count(*) > 1) twice
            GROUP BY 1
            ORDER BY 1
            LIMIT {Finding.ReportedMax}
            """,
            ("newest", newest)
        );

    /// <summary>Finds rooms and entities that have lost events. This check reads all events.</summary>
    public Task<List<Finding>> FindGapsAsync() =>
        Db.ReadAsync(
            row => new Finding(
                Codes.LostEvents,
                IsFault: true,
                $"{row.GetString(0)} has lost events: there are {row.GetInt64(3)} from {row.GetInt64(1)} "
                    + $"to {row.GetInt64(2)}, and its snapshot holds {row.GetInt64(4)}. Restore a backup."
            ),
            $"{JournalGaps.Query(Store)} ORDER BY id LIMIT {Finding.ReportedMax}",
            JournalGaps.Parameters
        );

    /// <summary>Reads all data. Corruption is either returned as a finding or thrown by the driver.</summary>
    protected abstract Task<List<Finding>> ReadAllAsync();
}
