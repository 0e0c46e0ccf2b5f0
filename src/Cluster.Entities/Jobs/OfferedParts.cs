using ActorCluster.Storage;

namespace ActorCluster.Jobs;

/// <summary>
/// Remembers for a week which <see cref="JobLane.Part"/>s the workers have offered, so that jobs for a part can be
/// queued while all its nodes are down.
/// </summary>
internal sealed class OfferedParts(StoreConnection connection, TimeProvider clock)
{
    private const long KeptMs = 7 * TimeSpan.MillisecondsPerDay;

    private readonly string _table = connection.Store.Table(JobSchema.Parts);
    private long? _offeredAt;
    private volatile Reading? _reading;

    /// <summary>Renews this node's offer, at most once an hour. Only the worker calls it.</summary>
    public async Task OfferAsync(IReadOnlyList<JobLane> lanes)
    {
        if (_offeredAt is { } last && clock.GetElapsedTime(last) < TimeSpan.FromHours(1))
            return;
        var upsert = $"""
            INSERT INTO {_table}(kind, part, offered_at) VALUES(@kind, @part, {connection.Store.Sql.NowMs})
            ON CONFLICT (kind, part) DO UPDATE SET offered_at = excluded.offered_at
            """;
        foreach (var (kind, part) in lanes)
            await connection
                .WriteAsync(db => db.RunAsync(upsert, ("kind", kind), ("part", part)))
                .ConfigureAwait(false);
        _offeredAt = clock.GetTimestamp();
    }

    /// <summary>Answers from a reading that is at most a second old. Thread-safe.</summary>
    public async Task<bool> HasAsync(JobLane lane)
    {
        if (_reading is not { } reading || clock.GetElapsedTime(reading.At) > TimeSpan.FromSeconds(1))
        {
            var select = $"SELECT kind, part FROM {_table} WHERE offered_at > {connection.Store.Sql.NowMs} - {KeptMs}";
            var lanes = await connection
                .ReadAsync(db => db.ReadAsync(row => new JobLane(row.GetString(0), row.GetString(1)), select))
                .ConfigureAwait(false);
            _reading = reading = new(lanes, clock.GetTimestamp());
        }
        return reading.Lanes.Contains(lane);
    }

    private sealed record Reading(List<JobLane> Lanes, long At);
}
