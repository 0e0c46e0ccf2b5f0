using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>Reads the heads of the queue for <see cref="JobTurns"/>, and records for whom jobs run.</summary>
internal sealed class JobQueue(StoreAddress store, StoreSession db)
{
    /// <summary>The most jobs that may wait for one user.</summary>
    public const int PerOwnerMax = 1_000;

    /// <summary>The most candidates of one lane in a round.</summary>
    private const int CandidatesMax = 128;

    private readonly string _jobs = store.Table(JobSchema.Jobs);
    private readonly string _owners = store.Table(JobSchema.Owners);

    /// <summary>
    /// Returns the <see cref="NewJob.Condition"/> that records a job's lane and user, unless too many of that user's
    /// jobs are waiting.
    /// </summary>
    public static StoreStatement Admission(StoreAddress store, Guid id, string part, string user) =>
        new(
            $"""
            INSERT INTO {store.Table(JobSchema.Owners)}(id, part, owner)
            SELECT @id, @part, @owner WHERE {PerOwnerMax} > (
                SELECT count(*) FROM {store.Table(JobSchema.Owners)} o
                {store.Sql.LookUp(store.Table(JobSchema.Jobs), "j", "j.id = o.id")}
                WHERE o.owner = @owner AND j.state || '' = 'Queued')
            ON CONFLICT (id) DO UPDATE SET part = excluded.part
            """,
            ("id", $"{id}"),
            ("part", part),
            ("owner", BinaryPrimitives.ReadInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes(user))) | 1)
        );

    /// <summary>Returns due jobs of some lanes, enough to fill a node's slots.</summary>
    public async Task<List<JobClaim>> ReadAsync(IReadOnlyCollection<JobLane> lanes, int slots)
    {
        List<string> wholeKinds = [.. lanes.Where(lane => lane.Part.Length == 0).Select(lane => lane.Kind)];
        var waiting = wholeKinds.Count == 0 ? [] : await ReadKindsAsync(wholeKinds, slots).ConfigureAwait(false);
        foreach (var parts in lanes.Where(lane => lane.Part.Length > 0).GroupBy(lane => lane.Kind))
            waiting.AddRange(await ReadPartsAsync([.. parts], slots).ConfigureAwait(false));
        return waiting;
    }

    /// <summary>Returns up to <paramref name="limit"/> ended jobs whose owners are still recorded.</summary>
    public Task<List<string>> EndedAsync(int limit) =>
        db.ReadAsync(
            row => row.GetString(0),
            $"""
            SELECT id FROM {_owners} o
            WHERE coalesce((SELECT state FROM {_jobs} WHERE id = o.id), '') NOT IN ('Queued', 'Running') LIMIT {limit}
            """
        );

    public Task<int> ForgetOwnersAsync(IEnumerable<string> ids) =>
        db.RunAsync($"DELETE FROM {_owners} WHERE {store.Sql.Among("id", "ids")}", ("ids", store.Sql.List(ids)));

    private async Task<List<JobClaim>> ReadKindsAsync(List<string> kinds, int slots)
    {
        var select = $"""
            SELECT k.name, (SELECT count(*) FROM (
                SELECT 1 FROM {_jobs} WHERE {JobTable.IsDue(store, "k.name")}
                ORDER BY since LIMIT {Math.Min(slots, CandidatesMax)}) due)
            FROM {store.Sql.Rows("kinds", "name")} k
            """;
        var due = await db.ReadAsync(
                row => Enumerable.Repeat(new JobClaim(new(row.GetString(0))), (int)row.GetInt64(1)),
                select,
                ("kinds", store.Sql.List(kinds))
            )
            .ConfigureAwait(false);
        return [.. due.SelectMany(jobs => jobs)];
    }

    /// <summary>
    /// Reads each user's oldest jobs of one kind. A job without a part joins the first lane.
    /// </summary>
    private Task<List<JobClaim>> ReadPartsAsync(List<JobLane> lanes, int slots) =>
        db.ReadAsync(
            row => new JobClaim(
                lanes.FirstOrDefault(lane => lane.Part == row.GetString(0), lanes[0]),
                row.GetInt64(1),
                row.GetString(2)
            ),
            $"""
            SELECT coalesce(part, ''), coalesce(owner, 0), id FROM (
                SELECT part, owner, id, row_number() OVER (PARTITION BY part ORDER BY of_owner, since) AS place
                FROM (
                    SELECT part, owner, j.id, since,
                        row_number() OVER (PARTITION BY part, owner ORDER BY since) AS of_owner
                    FROM {_jobs} j LEFT JOIN {_owners} o ON o.id = j.id
                    WHERE {JobTable.IsDue(store, "@kind")} AND (part IS NULL OR {store.Sql.Among("part", "parts")})) due
                WHERE of_owner <= {JobTurns.QuarterOf(slots)}) heads
            WHERE place <= {CandidatesMax + slots}
            ORDER BY place
            """,
            ("kind", lanes[0].Kind),
            ("parts", store.Sql.List(lanes.Select(lane => lane.Part)))
        );
}
