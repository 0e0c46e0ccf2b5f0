using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Entities;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

internal sealed record Ticket(int Customer);

internal sealed class TicketRules : IEntityRules<Ticket, Ticket, Ticket>
{
    public Ticket Initial => new(0);

    public Decision<Ticket> Decide(Ticket state, Ticket command, CommandContext context) => command;

    public Ticket Apply(Ticket state, Ticket happened) => happened;

    public IEnumerable<string> KeysOf(Ticket state) => ["open", $"of/{state.Customer}"];
}

/// <summary>Finds 50 entities among many, in turns with a database that has a tenth of them.</summary>
internal static class KeyLookUps
{
    /// <summary>The setting that gives a <see cref="BenchNode"/> the kind.</summary>
    public const string Wanted = "--Bench:Keys=true";

    private const int Found = 50;
    private const int EntitiesPerCommit = 10_000;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var count = Math.Max(options.Messages ?? 1_000_000, 100 * Found);
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        await using var large = await StartAsync("large", count).ConfigureAwait(false);
        await using var small = await StartAsync("small", count / 10).ConfigureAwait(false);
        var ofLarge = new Latencies();
        var ofSmall = new Latencies();
        await TimeAsync(options.WarmUpSeconds, new(), new()).ConfigureAwait(false);
        await TimeAsync(options.Seconds * options.Runs, ofLarge, ofSmall).ConfigureAwait(false);
        var median = Latencies.Percentile([ofLarge], 0.5);
        var yardstick = Latencies.Percentile([ofSmall], 0.5);
        return new Figure("find", median, "us")
        {
            P99Us = Latencies.Percentile([ofLarge], 0.99),
            Yardstick = yardstick,
            Ratio = median / yardstick,
            More = new Dictionary<string, double> { ["yardstick_p99_us"] = Latencies.Percentile([ofSmall], 0.99) },
            Config = new Dictionary<string, JsonNode?> { ["entities"] = count, ["postgres"] = options.Postgres },
        };

        async Task<BenchNode> StartAsync(string name, int entities)
        {
            var postgres = server is null ? null : $"{server.ConnectionString};Search Path={name}";
            var node = await BenchNode
                .StartAsync(name, Path.Combine(folder.Path, name), postgres, Wanted)
                .ConfigureAwait(false);
            await FillAsync(node.Store, entities).ConfigureAwait(false);
            return node;
        }

        async Task TimeAsync(double seconds, Latencies amongMany, Latencies amongFew)
        {
            var random = new Random(48);
            for (var since = Stopwatch.StartNew(); since.Elapsed.TotalSeconds < seconds; )
            {
                amongMany.Add(await FindAsync(large, count, random).ConfigureAwait(false));
                amongFew.Add(await FindAsync(small, count / 10, random).ConfigureAwait(false));
            }
        }
    }

    /// <summary>Returns the mean ticks of finding one customer's tickets, and a random page of all tickets.</summary>
    private static async Task<long> FindAsync(BenchNode node, int entities, Random random)
    {
        var tickets = node.Get<IEntities<Ticket, Ticket, Ticket>>();
        var started = Stopwatch.GetTimestamp();
        var ofOne = await tickets.FindAsync($"of/{random.Next(entities / Found)}", limit: Found).ConfigureAwait(false);
        var page = await tickets.FindAsync("open", $"ticket-{random.Next(1_000, 8_000)}", Found).ConfigureAwait(false);
        return ofOne.Count == Found && page.Count == Found
            ? (Stopwatch.GetTimestamp() - started) / 2
            : throw new InvalidOperationException($"The look-ups found {ofOne.Count} and {page.Count} tickets.");
    }

    /// <summary>Writes the rows that the tickets' commands would. A look-up reads neither events nor actors.</summary>
    private static async Task FillAsync(StoreAddress store, int entities)
    {
        await using var connection = new StoreConnection(store);
        for (var first = 0; first < entities; first += EntitiesPerCommit)
        {
            var sql = $"""
                WITH RECURSIVE numbers(n) AS (
                    SELECT {first}
                    UNION ALL SELECT n + 1 FROM numbers WHERE n + 1 < {Math.Min(entities, first + EntitiesPerCommit)})
                INSERT INTO {store.Table(KeyTable.Keys)}(name, kind, id)
                SELECT 'open', 'ticket', 'ticket-' || n FROM numbers
                UNION ALL SELECT 'of/' || (n % {entities / Found}), 'ticket', 'ticket-' || n FROM numbers
                """;
            await connection.WriteAsync(db => db.RunAsync(sql)).ConfigureAwait(false);
        }
    }
}
