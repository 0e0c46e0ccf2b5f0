using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Searches by a user who is in 100 of 1,000 rooms. The words follow Zipf's law, and a tenth of the messages are
/// Japanese.
/// </summary>
internal static class Searches
{
    private const int Vocabulary = 100_000;
    private const int SearchesOfAKind = 100;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        var (messages, random) = (options.Messages ?? 1_000_000, new Random(25));
        var latin = Words(() =>
            string.Concat(
                Enumerable
                    .Range(0, random.Next(1, 5))
                    .Select(_ => $"{Pick("tttnnssrrhldcmfpgwbvk")}{Pick("eeeaaooiiuy")}{Pick("    nrst")}".Trim())
            )
        );
        var japanese = Words(() => $"{(char)('一' + Zipf(2_000))}{(char)('一' + Zipf(2_000))}");
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        var store = await History.PrepareAsync(folder, server?.ConnectionString).ConfigureAwait(false);
        await History
            .WriteAsync(store, messages, room => room % 10 == 0 ? "ann" : "bob", _ => new SaidEvent("bob", Text()))
            .ConfigureAwait(false);

        await using var node = await BenchNode
            .StartAsync("bench", folder.Path, server?.ConnectionString)
            .ConfigureAwait(false);
        var (tables, reader, indexing) = (new IndexTables(store), new StoreReader(store), Stopwatch.StartNew());
        while (
            ((await tables.ReadLiveSegmentsAsync(reader).ConfigureAwait(false)).LastOrDefault()?.Last ?? 0)
            < messages - new IndexSizes().Small
        )
            await Task.Delay(200).ConfigureAwait(false);
        var more = new Dictionary<string, double>
        {
            ["indexing_s"] = indexing.Elapsed.TotalSeconds,
            ["index_bytes_per_message"] =
                (
                    await reader
                        .ReadAsync(new($"SELECT sum(length(data)) FROM {tables.Parts}"), row => row.GetInt64(0))
                        .ConfigureAwait(false)
                )[0] / (double)messages,
        };

        var kinds = new Dictionary<string, Func<string>>
        {
            ["common"] = () => latin[random.Next(100)],
            ["rare"] = () => latin[random.Next(Vocabulary / 10, Vocabulary)],
            ["two_words"] = () => $"{latin[Zipf(Vocabulary)]} {latin[random.Next(100, Vocabulary / 10)]}",
            ["japanese"] = () => japanese[Zipf(Vocabulary)],
        };
        var all = new List<Latencies>();
        foreach (var text in kinds.Values)
            await MeasureAsync(text).ConfigureAwait(false); // Warms up.
        foreach (var (kind, text) in kinds)
        {
            all.Add(await MeasureAsync(text).ConfigureAwait(false));
            more[$"{kind}_p95_ms"] = Latencies.Percentile([all[^1]], 0.95) / 1_000;
        }

        await node.Rooms.SayAsync(History.RoomOf(0), "ann", "a new xylophone").ConfigureAwait(false);
        var said = Stopwatch.StartNew();
        while ((await node.Rooms.SearchAsync("ann", "xylophone").ConfigureAwait(false)).Count == 0)
            await Task.Delay(10).ConfigureAwait(false);
        more["new_message_found_ms"] = said.Elapsed.TotalMilliseconds;
        return new Figure("search", Latencies.Percentile(all, 0.95) / 1_000, "ms, p95")
        {
            P50Us = Latencies.Percentile(all, 0.5),
            P99Us = Latencies.Percentile(all, 0.99),
            More = more,
            Config = new Dictionary<string, JsonNode?>
            {
                ["messages"] = messages,
                ["store"] = server is null ? "sqlite" : "postgres",
            },
        };

        // A rank from 0, each with a chance of about 1 / rank.
        int Zipf(int ranks) => (int)Math.Pow(ranks + 1, random.NextDouble()) - 1;

        char Pick(string letters) => letters[random.Next(letters.Length)];

        string Text() =>
            random.Next(10) == 0
                ? string.Concat(
                    Enumerable
                        .Range(0, random.Next(3, 12))
                        .Select(_ => $"{japanese[Zipf(Vocabulary)]}{Pick("のはがをにでと")}")
                )
                : string.Join(' ', Enumerable.Range(0, random.Next(3, 15)).Select(_ => latin[Zipf(Vocabulary)]));

        // Until it has 20 messages or has searched all, which may take several pages.
        async Task<Latencies> MeasureAsync(Func<string> text)
        {
            var times = new Latencies();
            for (var i = 0; i < SearchesOfAKind; i++)
            {
                var (query, began) = (new ChatRooms.SearchQuery { Text = text() }, Stopwatch.GetTimestamp());
                do
                {
                    var page = await node.Rooms.FindMessagesAsync("ann", query).ConfigureAwait(false);
                    if (page.IsPartial)
                        throw new InvalidOperationException("The search did without the index.");
                    query = query with { Before = page.Before, Limit = query.Limit - page.Messages.Count };
                } while (query is { Before: > 0, Limit: > 0 });
                times.Add(Stopwatch.GetTimestamp() - began);
            }

            return times;
        }
    }

    private static string[] Words(Func<string> next)
    {
        var words = new HashSet<string>();
        while (words.Count < Vocabulary)
            words.Add(next());
        return [.. words];
    }
}
