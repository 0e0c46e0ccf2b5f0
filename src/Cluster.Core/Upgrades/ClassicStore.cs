using System.Buffers.Binary;
using System.Data.Common;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Upgrades;

/// <summary>
/// Accesses the tables of the classic engine, which are in the same file or schema as the current engine's. Only
/// <see cref="FenceNodesAsync"/> changes them.
/// </summary>
internal abstract class ClassicStore(StoreAddress store, StoreSession db)
{
    private static readonly TimeSpan DefaultLeaseDuration = TimeSpan.FromSeconds(8);

    /// <summary>
    /// The statements that an operator should run after dropping the classic tables, each with a leading space.
    /// </summary>
    public abstract string CleanUpSql { get; }

    protected StoreAddress Store { get; } = store;

    protected StoreSession Db { get; } = db;

    /// <summary>The SQL expression for the database's clock, as the classic engine reads it.</summary>
    protected abstract string NowMs { get; }

    /// <summary>The schema version of the classic engine's last release.</summary>
    protected abstract int KnownVersion { get; }

    protected abstract string VersionQuery { get; }

    public static ClassicStore Create(StoreAddress store, StoreSession db) =>
        store.IsPostgres ? new PostgresClassicStore(store, db) : new SqliteClassicStore(store, db);

    /// <summary>Returns whether the classic engine's tables exist.</summary>
    /// <exception cref="ClusterStartException">
    /// The tables have a schema version that this build cannot read.
    /// </exception>
    public async Task<bool> ExistsAsync()
    {
        if (!await HasTablesAsync().ConfigureAwait(false))
            return false;
        var version = await Db.CountAsync(VersionQuery).ConfigureAwait(false);
        var known = KnownVersion;
        if (version == known)
            return true;
        var advice =
            version > known
                ? $"up to {known}. Start the newer release that wrote it"
                : $"{known}. Start the last release of that engine on it once to upgrade it, and then stop it";
        throw new ClusterStartException(
            string.Create(
                CultureInfo.InvariantCulture,
                $"The classic engine's database in {StoreLocation.Describe(Store)} has schema version {version}; "
                    + $"this build knows {advice}."
            )
        );
    }

    /// <summary>Reads the nodes that have not been downed.</summary>
    public virtual Task<List<ClassicMember>> MembersAsync() =>
        Db.ReadAsync(
            row => new ClassicMember(
                row.GetInt64(0),
                row.GetString(1),
                row.GetInt64(2),
                TimeSpan.FromMilliseconds(row.GetInt64(3)),
                ReadNullableText(row, 4),
                ReadNullableText(row, 5),
                ReadNullableText(row, 6)
            ),
            $"""
            SELECT inc, name, lease_seq, {NowMs}-lease_at, lock_path, lock_boot_id, lock_nonce FROM {Table("member")}
            WHERE status<>'down' ORDER BY inc
            """
        );

    /// <summary>Returns how long a node may act on a lease that it has not renewed.</summary>
    public async Task<TimeSpan> ReadLeaseDurationAsync()
    {
        var configured = await Db.ReadAsync(
                row => row.GetString(0),
                $"SELECT value FROM {Table("setting")} WHERE key='Cluster:Times:LeaseTtl'"
            )
            .ConfigureAwait(false);
        return configured is [var text] && TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var duration)
            ? duration
            : DefaultLeaseDuration;
    }

    /// <summary>
    /// Returns whether a node holds a lock that ends with its process: its session's advisory lock, or a file lock.
    /// Returns null if that cannot be determined.
    /// </summary>
    public abstract Task<bool?> HoldsLockAsync(ClassicMember member);

    /// <summary>Called after the migration by <see cref="TakeOver"/> has been committed.</summary>
    public abstract Task AfterTakeOverAsync();

    /// <summary>
    /// Fences off the classic engine's nodes, so that a node that was only paused can never write again.
    /// </summary>
    /// <remarks>
    /// A classic node can append events only while it owns the shard in the current epoch, and can renew its lease only
    /// while it is a member, so both are revoked. The database also gets a new cluster id, which makes a resumed
    /// process exit instead of rejoining. An operator can still start the classic engine again, and it finds its data
    /// unchanged.
    /// </remarks>
    public async Task FenceNodesAsync()
    {
        await Db.RunAsync(
                $"""
                UPDATE {Table("shard")}
                SET epoch=epoch+1, prev_inc=coalesce(owner_inc, prev_inc), owner_inc=NULL, target_inc=NULL,
                    state=CASE state WHEN 'ended' THEN state ELSE 'free' END
                """
            )
            .ConfigureAwait(false);
        var downedCount = await Db.RunAsync(
                $"""
                UPDATE {Table("member")}
                SET status='down', down_view=(SELECT view+1 FROM {Table("cluster")}),
                    down_reason='its rooms were taken over', down_by=0, down_at={NowMs}
                WHERE status<>'down'
                """
            )
            .ConfigureAwait(false);
        if (downedCount > 0)
        {
            await Db.RunAsync($"UPDATE {Table("cluster")} SET view=view+1").ConfigureAwait(false);
            await Db.RunAsync(
                    $"""
                    INSERT INTO {Table("view_log")}(view, op_id, by_inc, reason, change, members, at)
                    SELECT view, @id, 0, 'taken over', 'take over', '', {NowMs} FROM {Table("cluster")}
                    """,
                    ("id", NewId())
                )
                .ConfigureAwait(false);
        }
        await Db.RunAsync($"UPDATE {Table("cluster")} SET uuid=@id", ("id", NewId())).ConfigureAwait(false);
    }

    /// <summary>Returns whether the classic journal has an entity.</summary>
    public async Task<bool> HasAsync(string entity) =>
        await Db.CountAsync(
                $"SELECT count(*) FROM (SELECT 1 FROM {Table("journal")} WHERE entity=@entity LIMIT 1) j",
                ("entity", entity)
            )
            .ConfigureAwait(false) > 0;

    /// <summary>Counts the journal rows of all entities of a type.</summary>
    public Task<long> CountAsync(string type) =>
        Db.CountAsync($"SELECT count(*) FROM {Table("journal")} WHERE {IsOfType(type)}");

    /// <summary>
    /// Reads the next rows of a type's entities after the given one, ordered by entity and sequence number.
    /// </summary>
    public Task<List<ClassicRow>> ReadAsync(string type, string afterEntity, long afterSeq, int limit) =>
        Db.ReadAsync(
            row => new ClassicRow(
                row.GetString(0),
                row.GetInt64(1),
                row.IsDBNull(2) ? 0 : BinaryPrimitives.ReadUInt128BigEndian(row.GetFieldValue<byte[]>(2)),
                row.IsDBNull(3) ? 0 : row.GetInt64(3),
                row.GetString(4),
                row.GetFieldValue<byte[]>(5),
                row.IsDBNull(6) ? [] : row.GetFieldValue<byte[]>(6),
                row.GetInt64(7),
                row.GetInt64(8)
            ),
            $"""
            SELECT entity, entity_seq, client_id, client_seq, kind, payload, result, at, stored_at
            FROM {Table("journal")}
            WHERE (entity, entity_seq)>(@entity, @seq) AND entity<'{type}0'
            ORDER BY entity, entity_seq LIMIT {limit}
            """,
            ("entity", afterEntity),
            ("seq", afterSeq)
        );

    /// <summary>Reads an entity's snapshots that cover at least the given sequence number, the oldest first.</summary>
    public Task<List<ClassicSnapshot>> SnapshotsAsync(string entity, long seq) =>
        Db.ReadAsync(
            row => new ClassicSnapshot(
                entity,
                row.GetInt64(0),
                row.GetString(1),
                row.GetFieldValue<byte[]>(2),
                (uint)row.GetInt64(3)
            ),
            $"""
            SELECT entity_seq, schema, payload, crc32c FROM {Table("snapshot")}
            WHERE entity=@entity AND entity_seq>=@seq
            ORDER BY entity_seq
            """,
            ("entity", entity),
            ("seq", seq)
        );

    /// <summary>
    /// Describes the timers and the entities of other types than the given ones. Returns null if there are none.
    /// </summary>
    public async Task<string?> DescribeOtherDataAsync(params IReadOnlyCollection<string> types)
    {
        var others = await Db.ReadAsync(
                row => row.GetString(0),
                $"""
                SELECT type FROM {Table("shard_type")} t
                WHERE EXISTS (SELECT 1 FROM {Table("journal")} WHERE entity>t.type || '/' AND entity<t.type || '0')
                ORDER BY type
                """
            )
            .ConfigureAwait(false);
        var timers = await Db.CountAsync($"SELECT count(*) FROM {Table("timer")}").ConfigureAwait(false);
        string?[] left =
        [
            .. others.Except(types).Select(type => $"entities of type {type}"),
            timers > 0
                ? string.Create(CultureInfo.InvariantCulture, $"{timers:N0} timer{(timers == 1 ? "" : "s")}")
                : null,
        ];
        return string.Join(", ", left.OfType<string>()) is { Length: > 0 } words ? words : null;
    }

    /// <summary>
    /// Returns the query for each entity of a type with its id, its number of rows and its last sequence number.
    /// </summary>
    public string HeadsOf(string type) =>
        $"SELECT entity, count(*), max(entity_seq) FROM {Table("journal")} WHERE {IsOfType(type)} GROUP BY entity";

    protected abstract Task<bool> HasTablesAsync();

    /// <summary>Returns a random id in the representation that this database's id columns use.</summary>
    protected abstract object NewId();

    protected string Table(string name) => Store.Table(name);

    /// <summary>
    /// Returns the SQL condition that an entity has a type. It is a range, because '0' is the character after '/'.
    /// </summary>
    private static string IsOfType(string type) => $"entity>='{type}/' AND entity<'{type}0'";

    private static string? ReadNullableText(DbDataReader row, int column) =>
        row.IsDBNull(column) ? null : row.GetString(column);
}
