using System.Collections.Frozen;
using System.Diagnostics;
using System.Globalization;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using Google.Protobuf;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Legacy;

/// <summary>
/// Takes over what the former engine's nodes wrote into the same file or schema, once: each entity's events under their numbers, and a snapshot, so that its first opening is quick. Copied, not
/// moved: the former engine finds its own as it was.
/// </summary>
/// <param name="store">Where both engines have their tables.</param>
/// <param name="type">Which entities; others stay where they are.</param>
/// <param name="heir">Begins with the first row of one.</param>
/// <param name="nameOf">What an entity is called here; called with higher numbers while that name is taken.</param>
/// <param name="progress">Told how far it is, every few seconds.</param>
/// <param name="log">For what was done.</param>
/// <param name="time">By which former nodes are watched.</param>
internal sealed class TakeOver(
    StoreAddress store,
    string type,
    Func<IFormerEntity> heir,
    Func<string, int, string> nameOf,
    Action<string> progress,
    ILogger log,
    TimeProvider time
) : IPreparationStep
{
    private const int PageRows = 2_000;
    private static readonly string[] NeverKept = ["presence"];
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(3);

    private readonly FormerNodes _nodes = new(time);
    private Action? _done;

    /// <summary>What is called otherwise here, by its former name; known when it is done.</summary>
    public FrozenDictionary<string, string> Renamed { get; private set; } = FrozenDictionary<string, string>.Empty;

    /// <summary>Statements that make the table in which it is noted.</summary>
    public static IReadOnlyList<string> Statements(StoreAddress store) =>
        [
            $"CREATE TABLE IF NOT EXISTS {store.Table("ac_taken_over")}(one INTEGER PRIMARY KEY CHECK (one = 1), entities BIGINT NOT NULL, events BIGINT NOT NULL, at_unix_ms BIGINT NOT NULL)",
            $"CREATE TABLE IF NOT EXISTS {store.Table("ac_renamed")}(id TEXT PRIMARY KEY, former TEXT NOT NULL)",
        ];

    /// <summary>Does all of it in the caller's transaction, in which our tables are there and nobody else prepares them.</summary>
    /// <returns>Null when done, or where there is nothing to do; else what has to pass first: undo the transaction, and try again.</returns>
    /// <exception cref="ClusterStartException">It cannot be done; one line says why.</exception>
    public async Task<string?> AfterMigrationsAsync(StoreSession db)
    {
        if (await CopyOnceAsync(db).ConfigureAwait(false) is { } reason)
            return reason;
        var renamed = await db.ReadAsync(
                row => (Former: NameIn(row.GetString(0)), Id: NameIn(row.GetString(1))),
                $"SELECT former, id FROM {store.Table("ac_renamed")}"
            )
            .ConfigureAwait(false);
        Renamed = renamed.ToFrozenDictionary(r => r.Former, r => r.Id, StringComparer.Ordinal);
        return null;
    }

    private async Task<string?> CopyOnceAsync(StoreSession db)
    {
        _done = null;
        if (await db.CountAsync($"SELECT count(*) FROM {store.Table("ac_taken_over")}").ConfigureAwait(false) > 0)
            return null;
        var former = FormerStore.At(store, db);
        if (!await former.IsThereAsync().ConfigureAwait(false))
            return null;
        if (
            await db.CountAsync($"SELECT count(*) FROM (SELECT 1 FROM {store.Table(JournalSchema.Journal)} LIMIT 1) j")
                .ConfigureAwait(false) > 0
        )
            throw new ClusterStartException(
                $"{StoreLocation.Describe(store)} holds rooms of the classic engine, and others that were written since. Give the classic engine's tables a database of their own, without any that begin with ac_."
            );
        if (
            await _nodes
                .WaitForAsync(
                    await former.MembersAsync().ConfigureAwait(false),
                    await former.LeaseLastsAsync().ConfigureAwait(false),
                    former.HoldsAsync
                )
                .ConfigureAwait(false) is
            { } waits
        )
            return waits;

        var started = Stopwatch.GetTimestamp();
        await former.CloseAsync().ConfigureAwait(false);
        var (entities, events) = await CopyAsync(former, db).ConfigureAwait(false);
        await CompareAsync(former, db, entities, events).ConfigureAwait(false);
        await db.RunAsync(
                $"INSERT INTO {store.Table("ac_taken_over")} VALUES(1, @entities, @events, @at)",
                ("entities", entities),
                ("events", events),
                ("at", time.GetUtcNow().ToUnixTimeMilliseconds())
            )
            .ConfigureAwait(false);
        var others = await former.OthersAsync([type, .. NeverKept]).ConfigureAwait(false);
        _done = () =>
        {
            log.TakenOver(entities, events, Stopwatch.GetElapsedTime(started).TotalSeconds);
            if (others is not null)
                log.Left(others);
        };
        return null;
    }

    /// <summary>The transaction is committed.</summary>
    public async Task CommittedAsync(StoreSession db)
    {
        if (_done is null)
            return;
        _done();
        await FormerStore.At(store, db).TakenOverAsync().ConfigureAwait(false);
    }

    private async Task<(long Entities, long Events)> CopyAsync(FormerStore former, StoreSession db)
    {
        var (kept, id, beside) = (KeptRows.At(store, db), "", new List<StoreStatement>());
        var total = await former.CountAsync(type).ConfigureAwait(false);
        var (entities, events, told) = (0L, 0L, Stopwatch.GetTimestamp());
        var (last, current) = (default(FormerRow), default(IFormerEntity));
        var (rows, snapshots) = (new List<KeptRow>(PageRows), new List<KeptRow>());
        do
        {
            var page = await former
                .ReadAsync(type, last?.Entity ?? $"{type}/", last?.Seq ?? 0, PageRows)
                .ConfigureAwait(false);
            foreach (var row in page)
            {
                if (row.Entity != last?.Entity)
                {
                    End();
                    current = heir();
                    entities++;
                    id = await IdOfAsync(former, db, row.Entity).ConfigureAwait(false);
                    if (row.Seq > 1)
                        current.Begin(await BeforeAsync(former, row).ConfigureAwait(false));
                }
                last = row;
                rows.Add(new KeptRow(id, row.Seq, row.StoredUnixMs, Read(row, () => current!.Take(row))));
            }
            if (page.Count < PageRows)
                End();
            events += page.Count;
            await kept.AddEventsAsync(rows).ConfigureAwait(false);
            await kept.AddSnapshotsAsync(snapshots).ConfigureAwait(false);
            rows.Clear();
            snapshots.Clear();
            await db.RunAllAsync(beside).ConfigureAwait(false);
            beside.Clear();
            if (Stopwatch.GetElapsedTime(told) < Pause)
                continue;
            told = Stopwatch.GetTimestamp();
            progress(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"migrating the classic engine's database: {events:N0} of {total:N0} events"
                )
            );
            log.TakesOver(events, total);
        } while (current is not null);
        return (entities, events);

        void End()
        {
            if (current is null)
                return;
            snapshots.Add(new KeptRow(id, last!.Seq, last.StoredUnixMs, Read(last, current.Save)));
            beside.AddRange(current.Beside(id));
            current = null;
        }
    }

    private string NameIn(string entity) => entity[(type.Length + 1)..];

    /// <summary>Its own as a rule.</summary>
    private async Task<string> IdOfAsync(FormerStore former, StoreSession db, string entity)
    {
        for (var number = 1; ; number++)
        {
            var id = $"{type}/{nameOf(NameIn(entity), number)}";
            if (id == entity)
                return id;
            if (
                await former.HasAsync(id).ConfigureAwait(false)
                || await db.RunAsync(
                        $"INSERT INTO {store.Table("ac_renamed")}(id, former) VALUES(@id, @former) ON CONFLICT DO NOTHING",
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

    /// <summary>What an entity was before its first event that is still there.</summary>
    private async Task<FormerSnapshot> BeforeAsync(FormerStore former, FormerRow first)
    {
        var snapshots = await former.SnapshotsAsync(first.Entity, first.Seq - 1).ConfigureAwait(false);
        return snapshots.Find(s => s.IsSound)
            ?? throw Damaged(first, $"{first.Seq - 1} events before it are gone, and no sound snapshot holds them");
    }

    private T Read<T>(FormerRow row, Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception cause) when (cause is InvalidDataException or InvalidProtocolBufferException)
        {
            throw Damaged(row, cause.Message, cause);
        }
    }

    private ClusterStartException Damaged(FormerRow row, string why, Exception? cause = null) =>
        new(
            string.Create(
                CultureInfo.InvariantCulture,
                $"The classic engine's database in {StoreLocation.Describe(store)} is damaged at event {row.Seq} of {row.Entity}: {why.TrimEnd('.')}. Nothing was migrated. Restore a backup that its tool finds sound (actorcluster check)."
            ),
            cause
        );

    /// <summary>By what the database counts, not by what was counted on the way.</summary>
    private async Task CompareAsync(FormerStore former, StoreSession db, long entities, long events)
    {
        var bytewise = store.Sql.Bytewise;
        var found = await db.ReadAsync(
                row =>
                    (
                        There: row.GetInt64(0),
                        Here: row.GetInt64(1),
                        Events: row.GetInt64(2),
                        Snapshots: row.GetInt64(3),
                        Others: row.GetInt64(4)
                    ),
                $"""
                WITH there AS ({former.HeadsOf(type)}),
                here AS (SELECT coalesce(r.former, persistence_id){bytewise} AS id, count(*) AS events, max(sequence_number) AS head FROM {store.Table(
                    JournalSchema.Journal
                )} LEFT JOIN {store.Table("ac_renamed")} r ON r.id = persistence_id GROUP BY 1)
                SELECT (SELECT count(*) FROM there), (SELECT count(*) FROM here), (SELECT CAST(coalesce(sum(events), 0) AS BIGINT) FROM here),
                    (SELECT count(*) FROM {store.Table(
                    JournalSchema.Snapshots
                )}), (SELECT count(*) FROM (SELECT * FROM there EXCEPT SELECT * FROM here) d)
                """
            )
            .ConfigureAwait(false);
        if (found is not [var f] || f != (entities, entities, events, entities, 0))
            throw new ClusterStartException(
                $"The classic engine's database in {StoreLocation.Describe(store)} was not migrated completely: of {entities} entities with {events} events, the database finds {found[0]}. Nothing was changed. Check memory and disk, and tell us."
            );
    }

    /// <summary>A new database must hold all of Unicode. One of the former engine is taken as it is.</summary>
    async Task IPreparationStep.BeforeMigrationsAsync(StoreSession db)
    {
        if (!store.IsPostgres || await Migrations.ExistsAsync(db, store, "ac_cluster").ConfigureAwait(false))
            return;
        if (!await FormerStore.At(store, db).IsThereAsync().ConfigureAwait(false))
            await PostgresFitness.ExpectUnicodeAsync(db, store).ConfigureAwait(false);
    }
}
