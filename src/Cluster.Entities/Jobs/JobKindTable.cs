using ActorCluster.Membership;
using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>Records which kinds of jobs exist, which node incarnations can run them, and how long they take.</summary>
internal sealed class JobKindTable(StoreAddress store, StoreSession db)
{
    private readonly string _kinds = store.Table(JobSchema.Kinds);
    private readonly string _hosts = store.Table(JobSchema.Hosts);

    /// <summary>
    /// Replaces the kinds that an incarnation can run, and deletes the rows of incarnations that are no longer members.
    /// A member's row in the membership table, <c>ac_life</c>, has the state <c>In</c>.
    /// </summary>
    public Task OfferAsync(long incarnationId, IEnumerable<string> kinds) =>
        db.RunAllAsync([
            new(
                $"""
                DELETE FROM {_hosts}
                WHERE life = @life OR life NOT IN (SELECT id FROM {store.Table("ac_life")} WHERE state = 'In')
                """,
                ("life", incarnationId)
            ),
            .. kinds
                .Order(StringComparer.Ordinal)
                .SelectMany(kind =>
                    new StoreStatement[]
                    {
                        new(
                            $"INSERT INTO {_kinds}(kind, mean_ms) VALUES(@kind, 0) ON CONFLICT DO NOTHING",
                            ("kind", kind)
                        ),
                        new(
                            $"INSERT INTO {_hosts}(kind, life) VALUES(@kind, @life)",
                            ("kind", kind),
                            ("life", incarnationId)
                        ),
                    }
                ),
        ]);

    /// <summary>
    /// Reads all kinds, each with the members that can run it and accept work. Draining nodes and front ends accept
    /// none.
    /// </summary>
    public async Task<List<JobKind>> ReadAsync(MembershipSnapshot snapshot)
    {
        var available = snapshot.Members.Where(entry => entry.FreeBy is null).Select(entry => entry.Id).ToHashSet();
        var rows = await db.ReadAsync(
                row => (Kind: row.GetString(0), Mean: row.GetDouble(1), IncarnationId: row.GetInt64(2)),
                $"""
                SELECT k.kind, mean_ms, coalesce(life, 0) FROM {_kinds} k
                LEFT JOIN {_hosts} h ON h.kind = k.kind
                ORDER BY k.kind
                """
            )
            .ConfigureAwait(false);
        return
        [
            .. rows.GroupBy(r => (r.Kind, r.Mean), r => r.IncarnationId)
                .Select(kind => new JobKind(kind.Key.Kind, kind.Key.Mean, [.. kind.Where(available.Contains)])),
        ];
    }

    /// <summary>Adds a duration to a kind's moving average, in which it has a weight of one fifth.</summary>
    public Task<int> RecordDurationAsync(string kind, double ms) =>
        db.RunAsync(
            $"""
            UPDATE {_kinds} SET mean_ms = CASE WHEN mean_ms = 0 THEN @ms ELSE 0.8 * mean_ms + 0.2 * @ms END
            WHERE kind = @kind
            """,
            ("ms", ms),
            ("kind", kind)
        );
}
