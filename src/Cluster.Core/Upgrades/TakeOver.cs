using System.Collections.Frozen;
using System.Diagnostics;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Upgrades;

/// <summary>
/// Migrates, once, the entities that the classic engine wrote into the same file or schema. Each entity's events keep
/// their sequence numbers, and a snapshot is added so that its first start is quick. The data is copied, not moved, so
/// the classic engine's tables keep it.
/// </summary>
/// <param name="store">The database in which both engines have their tables.</param>
/// <param name="type">The type of the entities to migrate. Others are left where they are.</param>
/// <param name="createConverter">Creates the converter for one entity.</param>
/// <param name="nameOf">
/// Returns an entity's name in this engine, given its classic name and an attempt number. The number starts at 1, and
/// is increased for as long as the returned name is taken.
/// </param>
/// <param name="progress">Called with a progress text every few seconds.</param>
/// <param name="log">The logger for the results.</param>
/// <param name="time">The clock for the leases of the classic engine's nodes.</param>
internal sealed class TakeOver(
    StoreAddress store,
    string type,
    Func<IClassicEntity> createConverter,
    Func<string, int, string> nameOf,
    Action<string> progress,
    ILogger log,
    TimeProvider time
) : IPreparationStep
{
    private const int PageRows = 2_000;

    /// <summary>The entity types that are not migrated, and not reported as left behind either.</summary>
    private static readonly string[] TransientTypes = ["presence"];
    private static readonly TimeSpan ProgressInterval = TimeSpan.FromSeconds(3);

    private readonly ClassicNodes _nodes = new(time);

    /// <summary>Logs the result. It is set by a migration, and called once that has been committed.</summary>
    private Action? _logResult;

    /// <summary>
    /// The new name of each renamed entity, by its name in the classic engine. It is set by
    /// <see cref="AfterMigrationsAsync"/>.
    /// </summary>
    public FrozenDictionary<string, string> Renamed { get; private set; } = FrozenDictionary<string, string>.Empty;

    /// <summary>Returns the step for a tool that prepares a database, and shows no progress.</summary>
    public static TakeOver Unlogged(StoreAddress store) =>
        ClassicRoom.CreateTakeOver(store, _ => { }, NullLogger.Instance, TimeProvider.System);

    /// <summary>Returns what the tool says of a database that only the classic engine has used; else null.</summary>
    public static async Task<string?> DescribePendingAsync(StoreSession db, StoreAddress store) =>
        await ClassicStore.Create(store, db).ExistsAsync().ConfigureAwait(false)
            ? "the database is the classic engine's. Start a node on it first, which migrates it. "
                + "To check or repair it before that, use the tool of release 0.5.0."
            : null;

    /// <summary>
    /// Returns the statements that create the tables which record the migration and the renamed entities.
    /// </summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
                // "entities" and "events" count what was migrated. "one" restricts the table to a single row.
                $"""
                CREATE TABLE IF NOT EXISTS {store.Table("ac_taken_over")}(
                    one INTEGER PRIMARY KEY CHECK (one = 1), entities BIGINT NOT NULL, events BIGINT NOT NULL,
                    at_unix_ms BIGINT NOT NULL)
                """,
            // "former" is the entity's name in the classic engine.
            $"CREATE TABLE IF NOT EXISTS {store.Table("ac_renamed")}(id TEXT PRIMARY KEY, former TEXT NOT NULL)",
        ];

    /// <summary>
    /// Runs the whole migration in the caller's transaction, in which our tables exist and no other node prepares them.
    /// </summary>
    /// <returns>
    /// Null if it is done or there is nothing to do. Otherwise, the reason to wait; the caller must then roll back and
    /// try again.
    /// </returns>
    /// <exception cref="ClusterStartException">The migration is impossible. The message gives the reason.</exception>
    public async Task<string?> AfterMigrationsAsync(StoreSession db)
    {
        if (await CopyOnceAsync(db).ConfigureAwait(false) is { } reason)
            return reason;
        var renamed = await db.ReadAsync(
                row => (ClassicName: NameIn(row.GetString(0)), Id: NameIn(row.GetString(1))),
                $"SELECT former, id FROM {store.Table("ac_renamed")}"
            )
            .ConfigureAwait(false);
        Renamed = renamed.ToFrozenDictionary(r => r.ClassicName, r => r.Id, StringComparer.Ordinal);
        return null;
    }

    private async Task<string?> CopyOnceAsync(StoreSession db)
    {
        _logResult = null;
        if (await db.CountAsync($"SELECT count(*) FROM {store.Table("ac_taken_over")}").ConfigureAwait(false) > 0)
            return null;
        var classic = ClassicStore.Create(store, db);
        if (!await classic.ExistsAsync().ConfigureAwait(false))
            return null;
        if (
            await db.CountAsync($"SELECT count(*) FROM (SELECT 1 FROM {store.Table(JournalSchema.Journal)} LIMIT 1) j")
                .ConfigureAwait(false) > 0
        )
            throw new ClusterStartException(
                $"{StoreLocation.Describe(store)} holds rooms of the classic engine, "
                    + "and also rooms that this engine has written. "
                    + "Give the classic engine's tables a database of their own, without any tables that begin with ac_."
            );
        var members = await classic.MembersAsync().ConfigureAwait(false);
        var leaseDuration = await classic.ReadLeaseDurationAsync().ConfigureAwait(false);
        if (
            await _nodes.FindWaitReasonAsync(members, leaseDuration, classic.HoldsLockAsync).ConfigureAwait(false) is
            { } waitReason
        )
            return waitReason;

        var started = Stopwatch.GetTimestamp();
        await classic.FenceNodesAsync().ConfigureAwait(false);
        var (entities, events) = await CopyAsync(classic, db).ConfigureAwait(false);
        await VerifyCopyAsync(classic, db, entities, events).ConfigureAwait(false);
        await db.RunAsync(
                $"""
                INSERT INTO {store.Table("ac_taken_over")}(one, entities, events, at_unix_ms)
                VALUES(1, @entities, @events, @at)
                """,
                ("entities", entities),
                ("events", events),
                ("at", time.GetUtcNow().ToUnixTimeMilliseconds())
            )
            .ConfigureAwait(false);
        var others = await classic.DescribeOtherDataAsync([type, .. TransientTypes]).ConfigureAwait(false);
        _logResult = () =>
        {
            log.MigrationCompleted(entities, events, Stopwatch.GetElapsedTime(started).TotalSeconds);
            if (others is not null)
                log.DataNotMigrated(others);
        };
        return null;
    }

    /// <summary>Logs and finishes a migration after its transaction has been committed.</summary>
    public async Task CommittedAsync(StoreSession db)
    {
        if (_logResult is null)
            return;
        _logResult();
        await ClassicStore.Create(store, db).AfterTakeOverAsync().ConfigureAwait(false);
    }

    private async Task<(long Entities, long Events)> CopyAsync(ClassicStore classic, StoreSession db)
    {
        var writer = MigratedRowWriter.Create(store, db);
        var total = await classic.CountAsync(type).ConfigureAwait(false);
        var entities = 0L;
        var events = 0L;
        var reportedAt = Stopwatch.GetTimestamp();

        // The entity that is being converted, its new persistence id, and the last row that was read.
        IClassicEntity? current = null;
        var id = "";
        ClassicRow? last = null;

        // These are written after each page.
        var rows = new List<MigratedRow>(PageRows);
        var snapshots = new List<MigratedRow>();
        var related = new List<StoreStatement>();
        do
        {
            var page = await classic
                .ReadAsync(type, last?.Entity ?? $"{type}/", last?.Seq ?? 0, PageRows)
                .ConfigureAwait(false);
            foreach (var row in page)
            {
                if (row.Entity != last?.Entity)
                {
                    FinishEntity();
                    current = createConverter();
                    entities++;
                    id = await AssignIdAsync(classic, db, row.Entity).ConfigureAwait(false);
                    if (row.Seq > 1)
                        current.Begin(await FindInitialSnapshotAsync(classic, row).ConfigureAwait(false));
                }
                last = row;
                rows.Add(
                    new MigratedRow(id, row.Seq, row.StoredUnixMs, ConvertOrThrow(row, () => current!.Convert(row)))
                );
            }
            if (page.Count < PageRows)
                FinishEntity();
            events += page.Count;
            await writer.AddEventsAsync(rows).ConfigureAwait(false);
            await writer.AddSnapshotsAsync(snapshots).ConfigureAwait(false);
            rows.Clear();
            snapshots.Clear();
            await db.RunAllAsync(related).ConfigureAwait(false);
            related.Clear();
            if (Stopwatch.GetElapsedTime(reportedAt) < ProgressInterval)
                continue;
            reportedAt = Stopwatch.GetTimestamp();
            progress(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"migrating the classic engine's database: {events:N0} of {total:N0} events"
                )
            );
            log.MigrationProgress(events, total);
        } while (current is not null);
        return (entities, events);

        void FinishEntity()
        {
            if (current is null)
                return;
            snapshots.Add(new MigratedRow(id, last!.Seq, last.StoredUnixMs, ConvertOrThrow(last, current.Save)));
            related.AddRange(current.RelatedStatements(id));
            current = null;
        }
    }

    private string NameIn(string entity) => entity[(type.Length + 1)..];

    /// <summary>
    /// Returns an entity's persistence id in this engine. It is usually unchanged; a new id is recorded and logged.
    /// </summary>
    private async Task<string> AssignIdAsync(ClassicStore classic, StoreSession db, string entity)
    {
        for (var number = 1; ; number++)
        {
            var id = $"{type}/{nameOf(NameIn(entity), number)}";
            if (id == entity)
                return id;
            if (
                await classic.HasAsync(id).ConfigureAwait(false)
                || await db.RunAsync(
                        $"""
                        INSERT INTO {store.Table("ac_renamed")}(id, former) VALUES(@id, @former)
                        ON CONFLICT DO NOTHING
                        """,
                        ("id", id),
                        ("former", entity)
                    )
                    .ConfigureAwait(false) == 0
            )
                continue;
            log.Renamed(entity, id);
            return id;
        }
    }

    /// <summary>
    /// Returns an intact snapshot that covers the deleted events before an entity's first remaining row.
    /// </summary>
    private async Task<ClassicSnapshot> FindInitialSnapshotAsync(ClassicStore classic, ClassicRow first)
    {
        var snapshots = await classic.SnapshotsAsync(first.Entity, first.Seq - 1).ConfigureAwait(false);
        return snapshots.Find(s => s.IsIntact)
            ?? throw DamageError(first, $"{first.Seq - 1} events before it are gone, and no intact snapshot has them");
    }

    private T ConvertOrThrow<T>(ClassicRow row, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidProtocolBufferException)
        {
            throw DamageError(row, cause.Message, cause);
        }
    }

    private ClusterStartException DamageError(ClassicRow row, string problem, Exception? cause = null) =>
        new(
            string.Create(
                CultureInfo.InvariantCulture,
                $"The classic engine's database in {StoreLocation.Describe(store)} is damaged "
                    + $"at event {row.Seq} of {row.Entity}: {problem.TrimEnd('.')}. Nothing was migrated. "
                    + $"Restore a backup in which 'actorcluster check' of release 0.5.0 finds no damage."
            ),
            cause
        );

    /// <summary>
    /// Verifies the copy by having the database count and compare both journals, instead of trusting the counters of
    /// the copy loop.
    /// </summary>
    private async Task VerifyCopyAsync(ClassicStore classic, StoreSession db, long entities, long events)
    {
        var bytewise = store.Sql.Bytewise;
        var found = await db.ReadAsync(
                row =>
                    (
                        ClassicEntities: row.GetInt64(0),
                        MigratedEntities: row.GetInt64(1),
                        Events: row.GetInt64(2),
                        Snapshots: row.GetInt64(3),
                        Mismatches: row.GetInt64(4)
                    ),
                $"""
                WITH there AS ({classic.HeadsOf(type)}),
                here AS (
                    SELECT coalesce(r.former, persistence_id){bytewise} AS id, count(*) AS events,
                        max(sequence_number) AS head
                    FROM {store.Table(JournalSchema.Journal)}
                    LEFT JOIN {store.Table("ac_renamed")} r ON r.id = persistence_id
                    GROUP BY 1)
                SELECT
                    (SELECT count(*) FROM there),
                    (SELECT count(*) FROM here),
                    (SELECT CAST(coalesce(sum(events), 0) AS BIGINT) FROM here),
                    (SELECT count(*) FROM {store.Table(JournalSchema.Snapshots)}),
                    (SELECT count(*) FROM (SELECT * FROM there EXCEPT SELECT * FROM here) d)
                """
            )
            .ConfigureAwait(false);
        if (found is not [var counts] || counts != (entities, entities, events, entities, 0))
            throw new ClusterStartException(
                $"The classic engine's database in {StoreLocation.Describe(store)} was not migrated completely: "
                    + $"{entities} entities with {events} events were copied, but the counts of classic entities, "
                    + $"migrated entities, events, snapshots and mismatches are {found[0]}. "
                    + "Nothing was changed. Check memory and disk, and report this as a bug."
            );
    }

    /// <summary>
    /// Checks that a new PostgreSQL database can store all of Unicode. A database of the classic engine is accepted as
    /// it is.
    /// </summary>
    async Task IPreparationStep.BeforeMigrationsAsync(StoreSession db)
    {
        if (!store.IsPostgres || await Migrations.ExistsAsync(db, store, "ac_cluster").ConfigureAwait(false))
            return;
        if (!await ClassicStore.Create(store, db).ExistsAsync().ConfigureAwait(false))
            await PostgresRequirements.ExpectUnicodeAsync(db, store).ConfigureAwait(false);
    }
}
