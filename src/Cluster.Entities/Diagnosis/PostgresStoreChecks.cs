using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.Diagnosis;

/// <summary>
/// The database checks that are specific to PostgreSQL: server settings, replication and the journal's sequence.
/// </summary>
internal sealed class PostgresStoreChecks(StoreSession db, StoreAddress store) : StoreChecks(db, store)
{
    public override async Task<List<Finding>> CheckServerAsync() =>
        [
            .. await CheckSettingsAsync().ConfigureAwait(false),
            .. (await Replication.ReadAsync(Db, Store).ConfigureAwait(false))?.Findings ?? [],
        ];

    private Task<List<Finding>> CheckSettingsAsync() =>
        Db.ReadAsync(
            row =>
                Finding.Warning(
                    row.GetString(0) == "connections" ? Codes.DatabaseConnections : Codes.DatabaseUnsafe,
                    row.GetString(0) switch
                    {
                        "recovery" => PostgresHosts.ReadOnlyMessage,
                        "encoding" =>
                            "The database's encoding is not UTF8, so names, titles and topics with characters outside "
                                + "that encoding are rejected. Restore a backup into a UTF8 database.",
                        "connections" => "PostgreSQL has less than a tenth of its connections left, "
                            + "and loading inactive rooms needs more. Raise max_connections.",
                        _ => "PostgreSQL has fsync = off, "
                            + "so a power failure loses messages that were acknowledged. Set it to on.",
                    }
                ),
            $"""
            SELECT 'fsync' WHERE current_setting('fsync') = 'off'
            UNION ALL SELECT 'encoding' WHERE EXISTS ({PostgresRequirements.NarrowEncoding})
            UNION ALL SELECT 'recovery' WHERE pg_is_in_recovery()
            UNION ALL SELECT 'connections'
                WHERE (SELECT sum(numbackends) FROM pg_stat_database)
                    > 0.9 * CAST(current_setting('max_connections') AS integer)
            """
        );

    public override async Task<List<Finding>> CheckSequenceAsync()
    {
        var sequence = new JournalSequence(Store);
        if (await sequence.IsBehindAsync(Db).ConfigureAwait(false) is not true)
            return [];
        return [Finding.Warning(Codes.DatabaseUnsafe, "The journal's sequence is behind its rows. " + sequence.Fix)];
    }

    protected override async Task<List<Finding>> ReadAllAsync()
    {
        var tables = await TablesAsync().ConfigureAwait(false);
        foreach (var table in tables.Where(name => name.StartsWith("ac_", StringComparison.Ordinal)))
            await Db.ScalarAsync($"SELECT sum(length(CAST(t AS text))) FROM {Store.Table(table)} t")
                .ConfigureAwait(false);
        return [];
    }
}
