using System.Data.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Diagnostics;

/// <summary>Looks whether the store is as the promises need it. Only reads.</summary>
internal abstract class StoreChecks(StoreSession db, StoreAddress store)
{
    /// <summary>The keys by which only the first of two writers wins; columns by the alphabet.</summary>
    private static readonly (string Table, string Columns)[] Keys =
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

    public static StoreChecks Of(StoreSession db, StoreAddress store) =>
        store.IsPostgres ? new PostgresStoreChecks(db, store) : new SqliteStoreChecks(db, store);

    public Task<HashSet<string>> TablesAsync() => Migrations.TablesAsync(Db, Store);

    /// <summary>Tables that have lost their key, as by a copy of the rows alone. Quick.</summary>
    public async Task<List<Finding>> KeysAsync()
    {
        var columns = await Db.ReadAsync(
                row => (Table: row.GetString(0), Key: row.GetString(1), Column: row.GetString(2)),
                Store.Sql.UniqueKeyColumns,
                ("schema", Store.Schema)
            )
            .ConfigureAwait(false);
        var there = columns
            .GroupBy(
                c => (c.Table, c.Key),
                (of, key) => (of.Table, string.Join(", ", key.Select(c => c.Column).Order(StringComparer.Ordinal)))
            )
            .ToHashSet();
        var tables = await TablesAsync().ConfigureAwait(false);
        return
        [
            .. Keys.Where(k => tables.Contains(k.Table) && !there.Contains(k))
                .Select(k => new Finding(
                    Finding.NoUniqueKey,
                    IsFault: true,
                    $"{k.Table} has no unique key, so two owners could both write. Run: CREATE UNIQUE INDEX {k.Table}_key ON {Store.Table(k.Table)}({k.Columns})"
                )),
        ];
    }

    /// <summary>Settings of the server by which acknowledged messages can be lost. Quick.</summary>
    public abstract Task<List<Finding>> ServerAsync();

    /// <summary>A sequence of positions that is behind the journal. Quick.</summary>
    public abstract Task<List<Finding>> SequenceAsync();

    /// <summary>Has the database read all that it stores. Slow.</summary>
    public async Task<List<Finding>> DamageAsync()
    {
        try
        {
            return await ReadAllAsync().ConfigureAwait(false);
        }
        catch (DbException cause) when (StoreErrors.DamageIn(cause) is not null)
        {
            return [Finding.OfDamage(StoreErrors.Describe(cause))];
        }
    }

    /// <summary>Numbers that were written twice, which takes a journal without its key. Reads so many of the newest events.</summary>
    public Task<List<Finding>> DoublesAsync(long newest = long.MaxValue) =>
        Db.ReadAsync(
            row => new Finding(
                Finding.TwoWriters,
                IsFault: true,
                $"Two owners have written {row.GetString(0)}, from event {row.GetInt64(1)} on. Stop all nodes, keep one row for each number, and give {JournalSchema.Journal} its key."
            ),
            $"""
            SELECT persistence_id, min(sequence_number) FROM (
                SELECT persistence_id, sequence_number FROM {_journal} WHERE ordering > (SELECT max(ordering) FROM {_journal}) - @newest GROUP BY 1, 2 HAVING count(*) > 1) twice
            GROUP BY 1 ORDER BY 1 LIMIT {Finding.ToldMax}
            """,
            ("newest", newest)
        );

    /// <summary>The rooms of <see cref="JournalGaps"/>. Reads all events.</summary>
    public Task<List<Finding>> GapsAsync() =>
        Db.ReadAsync(
            row => new Finding(
                Finding.LostEvents,
                IsFault: true,
                $"{row.GetString(0)} has lost events: there are {row.GetInt64(3)} from {row.GetInt64(1)} to {row.GetInt64(2)}, and its snapshot holds {row.GetInt64(4)}. Restore a backup."
            ),
            $"{JournalGaps.Rooms(Store)} ORDER BY id LIMIT {Finding.ToldMax}",
            JournalGaps.Rehearsal
        );

    /// <summary>Reads all data. Damage is returned, or thrown by the driver.</summary>
    protected abstract Task<List<Finding>> ReadAllAsync();
}
