using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>Accesses the classic engine's tables in PostgreSQL.</summary>
internal sealed class PostgresClassicStore(StoreAddress store, StoreSession db) : ClassicStore(store, db)
{
    public override string CleanUpSql => "";

    protected override string NowMs => "(extract(epoch FROM clock_timestamp())*1000)::bigint";

    protected override int KnownVersion => 7;

    protected override string VersionQuery => $"SELECT version FROM {Table("schema_version")}";

    /// <summary>Reads the nodes without their lock files, because nodes on PostgreSQL lock no files.</summary>
    public override async Task<List<ClassicMember>> MembersAsync() =>
        (await base.MembersAsync().ConfigureAwait(false)).ConvertAll(member => member with { LockPath = null });

    public override async Task<bool?> HoldsLockAsync(ClassicMember member)
    {
        // A free lock proves nothing, because a node does not retake its lock immediately after a server restart.
        var isFree = await Db.ReadAsync(
                row => row.GetBoolean(0),
                $"""
                SELECT pg_try_advisory_xact_lock(hashtextextended(uuid::text || '#' || @inc::text, 0))
                FROM {Table("cluster")}
                """,
                ("inc", member.IncarnationId)
            )
            .ConfigureAwait(false);
        return isFree is [false] ? true : null;
    }

    public override Task AfterTakeOverAsync() => Task.CompletedTask;

    protected override async Task<bool> HasTablesAsync() =>
        await Db.CountAsync(
                """
                SELECT count(*) FROM pg_tables
                WHERE schemaname=@schema AND tablename IN ('schema_version', 'cluster', 'member', 'shard', 'journal')
                """,
                ("schema", Store.Schema)
            )
            .ConfigureAwait(false) == 5;

    protected override object NewId() => Guid.NewGuid();
}
