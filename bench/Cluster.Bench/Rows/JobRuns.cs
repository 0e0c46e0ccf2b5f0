using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>Jobs on processes with default settings, judged by the ledger's rows.</summary>
internal sealed class JobRuns(StoreAddress store) : IAsyncDisposable
{
    private const int Schedules = 100;

    private readonly StoreConnection _line = new(store);
    private readonly Dictionary<string, PeerProcess> _peers = [];
    private readonly string _jobs = store.Table("ac_job");

    /// <summary>
    /// Jobs a second from the first submit until the last is done; then, how soon those of a killed worker run
    /// elsewhere.
    /// </summary>
    public static async Task<Figure> RateAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        await using var node = await BenchNode
            .StartAsync("bench", folder.Path, server?.ConnectionString, BenchJob.Wanted)
            .ConfigureAwait(false);
        await using var run = new JobRuns(node.Store);
        var (count, rates, moves) = ((int)(2_000 * options.Seconds), new List<double>(), new List<double>());
        for (var i = 0; i < options.Runs; i++)
        {
            await run.StartAsync(options.Nodes - 1, folder, server).ConfigureAwait(false);
            var since = Stopwatch.GetTimestamp();
            await Parallel
                .ForAsync(
                    0,
                    count,
                    new ParallelOptions { MaxDegreeOfParallelism = options.Callers },
                    async (_, cancel) =>
                        await node.Jobs.SubmitAsync(BenchJob.Kind, "0", cancel: cancel).ConfigureAwait(false)
                )
                .ConfigureAwait(false);
            await run.UntilNoneAsync("state IN ('Queued', 'Running', 'Failed')").ConfigureAwait(false);
            rates.Add(count / Stopwatch.GetElapsedTime(since).TotalSeconds);

            var lasting = await Task.WhenAll(
                    Enumerable.Range(0, 8).Select(_ => node.Jobs.SubmitAsync(BenchJob.Kind, "600000"))
                )
                .ConfigureAwait(false);
            await run.UntilNoneAsync("state = 'Queued'").ConfigureAwait(false);
            var worker = (await node.Jobs.FindAsync(lasting[0]).ConfigureAwait(false))!.Node;
            since = Stopwatch.GetTimestamp();
            await run.KillAsync(worker).ConfigureAwait(false);
            await run.UntilNoneAsync($"state IN ('Queued', 'Failed') OR (state = 'Running' AND node = '{worker}')")
                .ConfigureAwait(false);
            moves.Add(Stopwatch.GetElapsedTime(since).TotalMilliseconds);
            foreach (var id in lasting)
                await node.Jobs.CancelAsync(id).ConfigureAwait(false);
        }
        return new Figure("jobs", Window.Median(rates), "jobs/s")
        {
            More = new Dictionary<string, double>
            {
                ["least"] = rates.Min(),
                ["elsewhere_ms"] = Window.Median(moves),
                ["elsewhere_max_ms"] = moves.Max(),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["jobs"] = count,
                ["runs"] = options.Runs,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };
    }

    /// <summary>
    /// A hundred schedules are due each second, while one process after the other is killed by lot and started again.
    /// </summary>
    public static async Task<Figure> SchedulesAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        await using var run = new JobRuns(
            StoreLocation.Resolve(
                server is null
                    ? new() { Sqlite = Path.Combine(folder.Path, "cluster.db") }
                    : new() { Postgres = server.ConnectionString }
            )
        );
        string[] settings =
        [
            .. from i in Enumerable.Range(0, Schedules)
            from key in new[] { $"Job={BenchJob.Kind}", "Cron=* * * * * ?", $"Input=100 ms for {i}" }
            select $"--Cluster:Schedules:s{i}:{key}",
        ];
        await run.StartAsync(options.Nodes, folder, server, settings).ConfigureAwait(false);
        var (lot, kills, seconds) = (new Random(1), 0, (int)Math.Ceiling(options.Seconds));
        var first = DateTimeOffset.UtcNow.ToUnixTimeSeconds() + 1;
        for (; DateTimeOffset.UtcNow.ToUnixTimeSeconds() < first + seconds; kills++)
        {
            await Task.Delay(lot.Next(1_000)).ConfigureAwait(false);
            await run.KillAsync($"peer{lot.Next(options.Nodes)}").ConfigureAwait(false);
            await run.StartAsync(options.Nodes, folder, server, settings).ConfigureAwait(false);
        }
        var within = $"due >= {first * 1_000} AND due < {(first + seconds) * 1_000}";
        await run.UntilNoneAsync(
                $"({within} AND state IN ('Queued', 'Running')) OR (SELECT max(due) FROM {run._jobs}) < {(first + seconds) * 1_000}"
            )
            .ConfigureAwait(false);
        var once = await run.CountAsync(
                $"(SELECT 1 FROM {run._jobs} WHERE {within} AND state = 'Done' GROUP BY input, due HAVING count(*) = 1) once"
            )
            .ConfigureAwait(false);
        var all = await run.CountAsync($"{run._jobs} WHERE {within}").ConfigureAwait(false);
        if (once != Schedules * seconds || all != once)
            throw new InvalidOperationException(
                $"{Schedules * seconds} times were due; there are {all} jobs, and {once} times done once."
            );
        return new Figure("schedules", once, "due times done once")
        {
            More = new Dictionary<string, double>
            {
                ["kills"] = kills,
                ["begun_again"] = await run.CountAsync($"{run._jobs} WHERE {within} AND attempt > 1")
                    .ConfigureAwait(false),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["due"] = Schedules * seconds,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var name in _peers.Keys.ToList())
            await KillAsync(name).ConfigureAwait(false);
        await _line.DisposeAsync().ConfigureAwait(false);
    }

    private async Task StartAsync(int count, TempFolder folder, PostgresServer? server, params string[] settings)
    {
        foreach (var name in Enumerable.Range(0, count).Select(i => $"peer{i}").Except(_peers.Keys).ToList())
            _peers[name] = await PeerProcess
                .StartAsync(name, folder.Path, 0, server?.ConnectionString, [BenchJob.Wanted, .. settings])
                .ConfigureAwait(false);
    }

    private async Task KillAsync(string name)
    {
        await using var peer = _peers[name];
        peer.Kill();
        _peers.Remove(name);
    }

    private Task<long> CountAsync(string rows) => _line.ReadAsync(db => db.CountAsync($"SELECT count(*) FROM {rows}"));

    private async Task UntilNoneAsync(string condition)
    {
        for (
            var since = Stopwatch.GetTimestamp();
            await CountAsync($"(SELECT 1 FROM {_jobs} WHERE {condition} LIMIT 1) one").ConfigureAwait(false) > 0;
            await Task.Delay(50).ConfigureAwait(false)
        )
            if (Stopwatch.GetElapsedTime(since) > TimeSpan.FromMinutes(2))
                throw new TimeoutException($"After two minutes there are still jobs with {condition}.");
    }
}
