using System.Text.Json.Nodes;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Plain persistent actors on our plugins and on stock Akka.Persistence.Sql, in turns: events and recoveries a second.
/// </summary>
internal static class Journals
{
    private const int StoredEvents = 100_000;
    private const int EventsOfARecovery = 10;

    public static Task<Figure> SqliteAsync(BenchOptions options, TempFolder folder) =>
        options.Postgres
            ? PostgresAsync(options, folder)
            : RunAsync("journal", options, name => new StoreAddress(
                false,
                $"Data Source={Path.Combine(folder.Path, name)}.db",
                ""
            ));

    public static async Task<Figure> PostgresAsync(BenchOptions options, TempFolder _)
    {
        using var server = PostgresServer.Durable();
        return await RunAsync("journal-postgres", options, name => server.Store(name)).ConfigureAwait(false);
    }

    private static async Task<Figure> RunAsync(string name, BenchOptions options, Func<string, StoreAddress> storeOf)
    {
        await using var ours = PersistentActors.OnOurPlugins(storeOf("ours"));
        await using var stock = PersistentActors.OnStockPlugins(storeOf("stock"));
        var sleepers = (options.Messages ?? StoredEvents) / EventsOfARecovery;

        await Task.WhenAll(ours.StartWritersAsync(options.Callers), stock.StartWritersAsync(options.Callers))
            .ConfigureAwait(false);
        await ours.WriteAsync(options.WarmUpSeconds).ConfigureAwait(false);
        await stock.WriteAsync(options.WarmUpSeconds).ConfigureAwait(false);
        var writes = await InTurnsAsync("events", actors => actors.WriteAsync(options.Seconds)).ConfigureAwait(false);

        await Task.WhenAll(ours.FillAsync(sleepers, EventsOfARecovery), stock.FillAsync(sleepers, EventsOfARecovery))
            .ConfigureAwait(false);
        var recoveries = await InTurnsAsync("recoveries", actors => actors.RecoverAsync(sleepers, EventsOfARecovery))
            .ConfigureAwait(false);

        return writes with
        {
            More = new Dictionary<string, double>
            {
                ["recoveries"] = recoveries.Value,
                ["recovery_yardstick"] = recoveries.Yardstick.GetValueOrDefault(),
                ["recovery_ratio"] = recoveries.Ratio.GetValueOrDefault(),
                ["recovery_cpu_us"] = recoveries.CpuUsPerOp.GetValueOrDefault(),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["writers"] = options.Callers,
                ["eventBytes"] = PersistentActors.EventBytes,
                ["recovered"] = sleepers,
                ["eventsOfARecovery"] = EventsOfARecovery,
                ["seconds"] = options.Seconds,
                ["runs"] = options.Runs,
            },
        };

        async Task<Figure> InTurnsAsync(string unit, Func<PersistentActors, Task<Window>> measure)
        {
            var windows = new List<Window>();
            var yardsticks = new List<Window>();
            for (var run = 0; run <= options.Runs; run++)
            {
                windows.Add(await measure(ours).ConfigureAwait(false));
                yardsticks.Add(await measure(stock).ConfigureAwait(false));
                if (!options.Json)
                    Console.Error.WriteLine($"{windows[^1].Rate:0} {unit}/s, stock {yardsticks[^1].Rate:0}");
            }

            return Figure.Beside(name, $"{unit}/s", windows[1..], yardsticks[1..]); // The first turn does not count.
        }
    }
}
