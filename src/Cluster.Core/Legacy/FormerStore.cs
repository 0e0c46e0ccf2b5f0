using System.Buffers.Binary;
using System.Data.Common;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Legacy;

/// <summary>The tables of the former engine, which lie in the same file or schema as ours. But for <see cref="CloseAsync"/> they are only read.</summary>
internal sealed class FormerStore(StoreAddress store, StoreSession db)
{
    private const long SqliteApplication = 0x41434C53; // "ACLS"
    private const int SqliteVersion = 9;
    private const int PostgresVersion = 7;
    private static readonly TimeSpan LeaseLasts = TimeSpan.FromSeconds(8);

    private string NowMs => store.IsPostgres ? "(extract(epoch FROM clock_timestamp())*1000)::bigint" : "CAST((julianday('now')-2440587.5)*86400000 AS INTEGER)";

    /// <summary>Whether they are there.</summary>
    /// <exception cref="ClusterStartException">In a version that this build cannot read.</exception>
    public async Task<bool> IsThereAsync()
    {
        var isThere = store.IsPostgres
            ? await db.CountAsync("SELECT count(*) FROM pg_tables WHERE schemaname=@schema AND tablename IN ('schema_version', 'cluster', 'member', 'shard', 'journal')", ("schema", store.Schema)).ConfigureAwait(false) == 5
            : await db.CountAsync("PRAGMA application_id").ConfigureAwait(false) == SqliteApplication;
        if (!isThere) return false;
        var version = await db.CountAsync(store.IsPostgres ? $"SELECT version FROM {Table("schema_version")}" : "PRAGMA user_version").ConfigureAwait(false);
        var known = store.IsPostgres ? PostgresVersion : SqliteVersion;
        return version == known ? true : throw new ClusterStartException(string.Create(
            CultureInfo.InvariantCulture,
            $"The classic engine's database in {StoreLocation.Describe(store)} has schema version {version}; this build knows {(version > known ? $"up to {known}. Start the newer release that wrote it" : $"{known}. Start the last release of that engine on it once, which brings it there, and stop it")}."));
    }

    /// <summary>Nodes that have not been declared down.</summary>
    public Task<List<FormerMember>> MembersAsync() => db.ReadAsync(
        row => new FormerMember(row.GetInt64(0), row.GetString(1), row.GetInt64(2), TimeSpan.FromMilliseconds(row.GetInt64(3)), store.IsPostgres ? null : Text(row, 4), Text(row, 5), Text(row, 6)),
        $"SELECT inc, name, lease_seq, {NowMs}-lease_at, lock_path, lock_boot_id, lock_nonce FROM {Table("member")} WHERE status<>'down' ORDER BY inc");

    /// <summary>How long a node may act on a lease that it has not renewed.</summary>
    public async Task<TimeSpan> LeaseLastsAsync()
    {
        var set = await db.ReadAsync(row => row.GetString(0), $"SELECT value FROM {Table("setting")} WHERE key='Cluster:Times:LeaseTtl'").ConfigureAwait(false);
        return set is [var text] && TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var lasts) ? lasts : LeaseLasts;
    }

    /// <summary>Whether a node holds what ends with its process: the advisory lock of its session, or a file. Null where that cannot be told.</summary>
    public async Task<bool?> HoldsAsync(FormerMember member)
    {
        if (!store.IsPostgres) return member.HoldsLock();
        // Free, it proves nothing by itself: after a restart of the server nobody has it back at once.
        var isFree = await db.ReadAsync(
            row => row.GetBoolean(0), $"SELECT pg_try_advisory_xact_lock(hashtextextended(uuid::text || '#' || @inc::text, 0)) FROM {Table("cluster")}", ("inc", member.Inc)).ConfigureAwait(false);
        return isFree is [false] ? true : null;
    }

    /// <summary>
    /// Sees to it that no node which was frozen until now writes again. Its appends ask for a shard's epoch and owner, its leases for its place among the members; and the store is another
    /// cluster's from now on, by which such a process ends for good instead of joining anew. Nodes that are started on purpose find everything as it was.
    /// </summary>
    public async Task CloseAsync()
    {
        await db.RunAsync(
            $"""
            UPDATE {Table("shard")} SET epoch=epoch+1, prev_inc=coalesce(owner_inc, prev_inc), owner_inc=NULL, target_inc=NULL,
                state=CASE state WHEN 'ended' THEN state ELSE 'free' END
            """).ConfigureAwait(false);
        var ended = await db.RunAsync(
            $"""
            UPDATE {Table("member")} SET status='down', down_view=(SELECT view+1 FROM {Table("cluster")}), down_reason='its rooms were taken over', down_by=0, down_at={NowMs}
            WHERE status<>'down'
            """).ConfigureAwait(false);
        if (ended > 0)
        {
            await db.RunAsync($"UPDATE {Table("cluster")} SET view=view+1").ConfigureAwait(false);
            await db.RunAsync(
                $"INSERT INTO {Table("view_log")}(view, op_id, by_inc, reason, change, members, at) SELECT view, @id, 0, 'taken over', 'take over', '', {NowMs} FROM {Table("cluster")}",
                ("id", NewId())).ConfigureAwait(false);
        }
        await db.RunAsync($"UPDATE {Table("cluster")} SET uuid=@id", ("id", NewId())).ConfigureAwait(false);
    }

    /// <summary>Whether it has an entity.</summary>
    public async Task<bool> HasAsync(string entity) => await db.CountAsync($"SELECT count(*) FROM (SELECT 1 FROM {Table("journal")} WHERE entity=@entity LIMIT 1) j", ("entity", entity)).ConfigureAwait(false) > 0;

    /// <summary>How many rows the entities of a type have.</summary>
    public Task<long> CountAsync(string type) => db.CountAsync($"SELECT count(*) FROM {Table("journal")} WHERE {Of(type)}");

    /// <summary>Rows of a type's entities in the order of their ids and numbers, behind a given one.</summary>
    public Task<List<FormerRow>> ReadAsync(string type, string afterEntity, long afterSeq, int limit) => db.ReadAsync(
        row => new FormerRow(
            row.GetString(0), row.GetInt64(1), row.IsDBNull(2) ? 0 : BinaryPrimitives.ReadUInt128BigEndian(row.GetFieldValue<byte[]>(2)), row.IsDBNull(3) ? 0 : row.GetInt64(3),
            row.GetString(4), row.GetFieldValue<byte[]>(5), row.IsDBNull(6) ? [] : row.GetFieldValue<byte[]>(6), row.GetInt64(7), row.GetInt64(8)),
        $"""
        SELECT entity, entity_seq, client_id, client_seq, kind, payload, result, at, stored_at FROM {Table("journal")}
        WHERE (entity, entity_seq)>(@entity, @seq) AND entity<'{type}0' ORDER BY entity, entity_seq LIMIT {limit}
        """, ("entity", afterEntity), ("seq", afterSeq));

    /// <summary>Snapshots of an entity that hold an event or a later one, the oldest first.</summary>
    public Task<List<FormerSnapshot>> SnapshotsAsync(string entity, long seq) => db.ReadAsync(
        row => new FormerSnapshot(entity, row.GetInt64(0), row.GetString(1), row.GetFieldValue<byte[]>(2), (uint)row.GetInt64(3)),
        $"SELECT entity_seq, schema, payload, crc32c FROM {Table("snapshot")} WHERE entity=@entity AND entity_seq>=@seq ORDER BY entity_seq", ("entity", entity), ("seq", seq));

    /// <summary>What it holds beside the entities of the given types, in words; null for nothing.</summary>
    public async Task<string?> OthersAsync(params IReadOnlyCollection<string> types)
    {
        var others = await db.ReadAsync(
            row => row.GetString(0),
            $"SELECT type FROM {Table("shard_type")} t WHERE EXISTS (SELECT 1 FROM {Table("journal")} WHERE entity>t.type || '/' AND entity<t.type || '0') ORDER BY type").ConfigureAwait(false);
        var timers = await db.CountAsync($"SELECT count(*) FROM {Table("timer")}").ConfigureAwait(false);
        string?[] left = [.. others.Except(types).Select(type => $"entities of type {type}"), timers > 0 ? string.Create(CultureInfo.InvariantCulture, $"{timers:N0} timer{(timers == 1 ? "" : "s")}") : null];
        return string.Join(", ", left.OfType<string>()) is { Length: > 0 } words ? words : null;
    }

    /// <summary>One row for each entity of a type: its id, how many rows it has, and the number of the last.</summary>
    public string HeadsOf(string type) => $"SELECT entity, count(*), max(entity_seq) FROM {Table("journal")} WHERE {Of(type)} GROUP BY entity";

    // '0' comes behind '/'.
    private static string Of(string type) => $"entity>='{type}/' AND entity<'{type}0'";

    private static string? Text(DbDataReader row, int column) => row.IsDBNull(column) ? null : row.GetString(column);

    private object NewId() => store.IsPostgres ? Guid.NewGuid() : Guid.NewGuid().ToByteArray();

    private string Table(string name) => store.Table(name);
}
