using System.Data.Common;
using ActorCluster.Common;
using ActorCluster.Diagnosis;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Diagnostics;

/// <summary>Looks whether the store is as the promises need it. Only reads.</summary>
internal sealed class StoreChecks(StoreSession db, StoreAddress store)
{
    /// <summary>The keys by which only the first of two writers wins; columns by the alphabet.</summary>
    private static readonly (string Table, string Columns)[] Keys =
    [
        (JournalSchema.Journal, "persistence_id, sequence_number"), (JournalSchema.Snapshots, "persistence_id, sequence_number"),
        ("ac_cluster", "one"), ("ac_life", "id"), ("ac_controller", "name"), ("ac_lease", "name"), ("ac_member", "room, user_name"),
    ];

    private readonly string _journal = store.Table(JournalSchema.Journal);

    public Task<HashSet<string>> TablesAsync() => Migrations.TablesAsync(db, store);

    /// <summary>Tables that have lost their key, as by a copy of the rows alone. Quick.</summary>
    public async Task<List<Finding>> KeysAsync()
    {
        var columns = await db.ReadAsync(row => (Table: row.GetString(0), Key: row.GetString(1), Column: row.GetString(2)), store.IsPostgres
            ? """
              SELECT t.relname, CAST(i.indexrelid AS text), a.attname FROM pg_index i JOIN pg_class t ON t.oid = i.indrelid JOIN pg_namespace s ON s.oid = t.relnamespace
              JOIN pg_attribute a ON a.attrelid = t.oid AND a.attnum = ANY((CAST(i.indkey AS smallint[]))[0:i.indnkeyatts - 1])
              WHERE s.nspname = @schema AND i.indisunique AND i.indisvalid AND i.indpred IS NULL AND i.indexprs IS NULL
              """
            : """
              SELECT t.name, i.name, coalesce(c.name, '') FROM sqlite_master t, pragma_index_list(t.name) i, pragma_index_info(i.name) c WHERE t.type = 'table' AND i."unique" AND NOT i.partial
              UNION ALL SELECT t.name, '', c.name FROM sqlite_master t, pragma_table_info(t.name) c WHERE t.type = 'table' AND c.pk > 0
              """, ("schema", store.Schema)).ConfigureAwait(false);
        var there = columns.GroupBy(c => (c.Table, c.Key), (of, key) => (of.Table, string.Join(", ", key.Select(c => c.Column).Order(StringComparer.Ordinal)))).ToHashSet();
        var tables = await TablesAsync().ConfigureAwait(false);
        return
        [
            .. Keys.Where(k => tables.Contains(k.Table) && !there.Contains(k)).Select(k => new Finding(Finding.NoUniqueKey, IsFault: true,
                $"{k.Table} has no unique key, so two owners could both write. Run: CREATE UNIQUE INDEX {k.Table}_key ON {store.Table(k.Table)}({k.Columns})")),
        ];
    }

    /// <summary>Settings of PostgreSQL by which acknowledged messages can be lost. Quick.</summary>
    public async Task<List<Finding>> ServerAsync() => !store.IsPostgres ? [] : await db.ReadAsync(
        row => Finding.OfSettings(row.GetString(0) switch
        {
            "recovery" => PostgresHosts.ReadOnly,
            "encoding" =>
                "The database's encoding is not UTF8, so names, titles and topics with other characters are rejected. Restore a backup into a UTF8 database.",
            "connections" => "PostgreSQL has less than a tenth of its connections left, and rooms that wake need more. Raise max_connections.",
            var off => $"PostgreSQL has {off} = off, so a power failure loses messages that were acknowledged. Set it to on.",
        }),
        $"""
        SELECT name FROM unnest(ARRAY['fsync', 'synchronous_commit']) name WHERE current_setting(name) = 'off'
        UNION ALL SELECT 'encoding' WHERE EXISTS ({PostgresFitness.NarrowEncoding})
        UNION ALL SELECT 'recovery' WHERE pg_is_in_recovery()
        UNION ALL SELECT 'connections' WHERE (SELECT sum(numbackends) FROM pg_stat_database) > 0.9 * CAST(current_setting('max_connections') AS integer)
        """).ConfigureAwait(false);

    /// <summary>A sequence of positions that is behind the journal. Quick.</summary>
    public async Task<List<Finding>> SequenceAsync()
    {
        var sequence = new JournalSequence(store);
        if (!store.IsPostgres || await sequence.IsBehindAsync(db).ConfigureAwait(false) is not true) return [];
        return [Finding.OfSettings($"The journal's sequence is behind its rows, and nodes before 0.3.0 do not raise it. {sequence.Fix}")];
    }

    /// <summary>Has the database read all that it stores. Slow.</summary>
    public async Task<List<Finding>> DamageAsync()
    {
        try
        {
            if (!store.IsPostgres)
                return await db.AskAsync("PRAGMA integrity_check(1)").ConfigureAwait(false) is string and not "ok" and var damage
                    ? [Finding.OfDamage(OneLine.Of($"{damage}"))] : [];
            foreach (var table in (await TablesAsync().ConfigureAwait(false)).Where(name => name.StartsWith("ac_", StringComparison.Ordinal)))
                await db.AskAsync($"SELECT sum(length(CAST(t AS text))) FROM {store.Table(table)} t").ConfigureAwait(false);
            return [];
        }
        catch (DbException cause) when (StoreErrors.DamageIn(cause) is not null)
        {
            return [Finding.OfDamage(StoreErrors.Describe(cause))];
        }
    }

    /// <summary>Numbers that were written twice, which takes a journal without its key. Reads so many of the newest events.</summary>
    public Task<List<Finding>> DoublesAsync(long newest = long.MaxValue) => db.ReadAsync(
        row => new Finding(Finding.TwoWriters, IsFault: true,
            $"Two owners have written {row.GetString(0)}, from event {row.GetInt64(1)} on. Stop all nodes, keep one row for each number, and give {JournalSchema.Journal} its key."),
        $"""
        SELECT persistence_id, min(sequence_number) FROM (
            SELECT persistence_id, sequence_number FROM {_journal} WHERE ordering > (SELECT max(ordering) FROM {_journal}) - @newest GROUP BY 1, 2 HAVING count(*) > 1) twice
        GROUP BY 1 ORDER BY 1 LIMIT {Finding.ToldMax}
        """, ("newest", newest));

    /// <summary>Rooms with a hole in their history, or with a snapshot that their journal does not meet. Reads all events.</summary>
    /// <remarks>Not a program's own actors: they may skip a number, and delete what they like.</remarks>
    public Task<List<Finding>> GapsAsync() => db.ReadAsync(
        row => new Finding(Finding.LostEvents, IsFault: true,
            $"{row.GetString(0)} has lost events: there are {row.GetInt64(3)} from {row.GetInt64(1)} to {row.GetInt64(2)}, and its snapshot holds {row.GetInt64(4)}. Restore a backup."),
        $"""
        SELECT id, max(low), max(high), max(events), max(saved) FROM (
            SELECT persistence_id AS id, min(sequence_number) AS low, max(sequence_number) AS high, count(DISTINCT sequence_number) AS events, 0 AS saved FROM {_journal} GROUP BY 1
            UNION ALL SELECT persistence_id, 0, 0, 0, max(sequence_number) FROM {store.Table(JournalSchema.Snapshots)} GROUP BY 1) kept
        WHERE (id LIKE 'room/%' OR id LIKE 'private/%' OR id LIKE 'direct/%' OR id LIKE 'conference/%') AND id NOT LIKE @rehearsal
        GROUP BY id HAVING max(events) <> max(high) - max(low) + 1 OR max(saved) > max(high) OR max(low) > max(saved) + 1 ORDER BY id LIMIT {Finding.ToldMax}
        """, ("rehearsal", "room/\u0001%"));
}
