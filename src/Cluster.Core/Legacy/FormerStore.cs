using System.Buffers.Binary;
using System.Data.Common;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Storage;

namespace ActorCluster.Legacy;

/// <summary>The tables of the former engine, which lie in the same file or schema as ours. But for <see cref="CloseAsync"/> they are only read.</summary>
internal abstract class FormerStore(StoreAddress store, StoreSession db)
{
    private static readonly TimeSpan LeaseLasts = TimeSpan.FromSeconds(8);

    /// <summary>The statements to run after the tables have been dropped, each with a leading space.</summary>
    public abstract string CleanUp { get; }

    protected StoreAddress Store { get; } = store;

    protected StoreSession Db { get; } = db;

    /// <summary>The database's clock, as the former engine read it.</summary>
    protected abstract string NowMs { get; }

    /// <summary>The schema version of that engine's last release.</summary>
    protected abstract int KnownVersion { get; }

    protected abstract string VersionQuery { get; }

    public static FormerStore At(StoreAddress store, StoreSession db) =>
        store.IsPostgres ? new PostgresFormerStore(store, db) : new SqliteFormerStore(store, db);

    /// <summary>Whether they are there.</summary>
    /// <exception cref="ClusterStartException">In a version that this build cannot read.</exception>
    public async Task<bool> IsThereAsync()
    {
        if (!await HasTablesAsync().ConfigureAwait(false))
            return false;
        var version = await Db.CountAsync(VersionQuery).ConfigureAwait(false);
        var known = KnownVersion;
        return version == known
            ? true
            : throw new ClusterStartException(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"The classic engine's database in {StoreLocation.Describe(Store)} has schema version {version}; this build knows {(version > known ? $"up to {known}. Start the newer release that wrote it" : $"{known}. Start the last release of that engine on it once, which brings it there, and stop it")}."
                )
            );
    }

    /// <summary>Nodes that have not been declared down.</summary>
    public virtual Task<List<FormerMember>> MembersAsync() =>
        Db.ReadAsync(
            row => new FormerMember(
                row.GetInt64(0),
                row.GetString(1),
                row.GetInt64(2),
                TimeSpan.FromMilliseconds(row.GetInt64(3)),
                Text(row, 4),
                Text(row, 5),
                Text(row, 6)
            ),
            $"SELECT inc, name, lease_seq, {NowMs}-lease_at, lock_path, lock_boot_id, lock_nonce FROM {Table("member")} WHERE status<>'down' ORDER BY inc"
        );

    /// <summary>How long a node may act on a lease that it has not renewed.</summary>
    public async Task<TimeSpan> LeaseLastsAsync()
    {
        var set = await Db.ReadAsync(
                row => row.GetString(0),
                $"SELECT value FROM {Table("setting")} WHERE key='Cluster:Times:LeaseTtl'"
            )
            .ConfigureAwait(false);
        return set is [var text] && TimeSpan.TryParse(text, CultureInfo.InvariantCulture, out var lasts)
            ? lasts
            : LeaseLasts;
    }

    /// <summary>Whether a node holds what ends with its process: the advisory lock of its session, or a file. Null where that cannot be told.</summary>
    public abstract Task<bool?> HoldsAsync(FormerMember member);

    /// <summary>Called after the take-over has been committed.</summary>
    public abstract Task TakenOverAsync();

    /// <summary>
    /// Sees to it that no node which was frozen until now writes again. Its appends ask for a shard's epoch and owner, its leases for its place among the members; and the store is another
    /// cluster's from now on, by which such a process ends for good instead of joining anew. Nodes that are started on purpose find everything as it was.
    /// </summary>
    public async Task CloseAsync()
    {
        await Db.RunAsync(
                $"""
                UPDATE {Table(
                    "shard"
                )} SET epoch=epoch+1, prev_inc=coalesce(owner_inc, prev_inc), owner_inc=NULL, target_inc=NULL,
                    state=CASE state WHEN 'ended' THEN state ELSE 'free' END
                """
            )
            .ConfigureAwait(false);
        var ended = await Db.RunAsync(
                $"""
                UPDATE {Table("member")} SET status='down', down_view=(SELECT view+1 FROM {Table(
                    "cluster"
                )}), down_reason='its rooms were taken over', down_by=0, down_at={NowMs}
                WHERE status<>'down'
                """
            )
            .ConfigureAwait(false);
        if (ended > 0)
        {
            await Db.RunAsync($"UPDATE {Table("cluster")} SET view=view+1").ConfigureAwait(false);
            await Db.RunAsync(
                    $"INSERT INTO {Table("view_log")}(view, op_id, by_inc, reason, change, members, at) SELECT view, @id, 0, 'taken over', 'take over', '', {NowMs} FROM {Table("cluster")}",
                    ("id", NewId())
                )
                .ConfigureAwait(false);
        }
        await Db.RunAsync($"UPDATE {Table("cluster")} SET uuid=@id", ("id", NewId())).ConfigureAwait(false);
    }

    /// <summary>Whether it has an entity.</summary>
    public async Task<bool> HasAsync(string entity) =>
        await Db.CountAsync(
                $"SELECT count(*) FROM (SELECT 1 FROM {Table("journal")} WHERE entity=@entity LIMIT 1) j",
                ("entity", entity)
            )
            .ConfigureAwait(false) > 0;

    /// <summary>How many rows the entities of a type have.</summary>
    public Task<long> CountAsync(string type) =>
        Db.CountAsync($"SELECT count(*) FROM {Table("journal")} WHERE {Of(type)}");

    /// <summary>Rows of a type's entities in the order of their ids and numbers, behind a given one.</summary>
    public Task<List<FormerRow>> ReadAsync(string type, string afterEntity, long afterSeq, int limit) =>
        Db.ReadAsync(
            row => new FormerRow(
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
            SELECT entity, entity_seq, client_id, client_seq, kind, payload, result, at, stored_at FROM {Table(
                "journal"
            )}
            WHERE (entity, entity_seq)>(@entity, @seq) AND entity<'{type}0' ORDER BY entity, entity_seq LIMIT {limit}
            """,
            ("entity", afterEntity),
            ("seq", afterSeq)
        );

    /// <summary>Snapshots of an entity that hold an event or a later one, the oldest first.</summary>
    public Task<List<FormerSnapshot>> SnapshotsAsync(string entity, long seq) =>
        Db.ReadAsync(
            row => new FormerSnapshot(
                entity,
                row.GetInt64(0),
                row.GetString(1),
                row.GetFieldValue<byte[]>(2),
                (uint)row.GetInt64(3)
            ),
            $"SELECT entity_seq, schema, payload, crc32c FROM {Table("snapshot")} WHERE entity=@entity AND entity_seq>=@seq ORDER BY entity_seq",
            ("entity", entity),
            ("seq", seq)
        );

    /// <summary>What it holds beside the entities of the given types, in words; null for nothing.</summary>
    public async Task<string?> OthersAsync(params IReadOnlyCollection<string> types)
    {
        var others = await Db.ReadAsync(
                row => row.GetString(0),
                $"SELECT type FROM {Table("shard_type")} t WHERE EXISTS (SELECT 1 FROM {Table("journal")} WHERE entity>t.type || '/' AND entity<t.type || '0') ORDER BY type"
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

    /// <summary>One row for each entity of a type: its id, how many rows it has, and the number of the last.</summary>
    public string HeadsOf(string type) =>
        $"SELECT entity, count(*), max(entity_seq) FROM {Table("journal")} WHERE {Of(type)} GROUP BY entity";

    protected abstract Task<bool> HasTablesAsync();

    /// <summary>A random id, of the type that its columns have.</summary>
    protected abstract object NewId();

    protected string Table(string name) => Store.Table(name);

    // '0' comes behind '/'.
    private static string Of(string type) => $"entity>='{type}/' AND entity<'{type}0'";

    private static string? Text(DbDataReader row, int column) => row.IsDBNull(column) ? null : row.GetString(column);
}
