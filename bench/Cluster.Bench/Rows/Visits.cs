using System.Diagnostics;
using System.Globalization;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Client;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// Somebody opens the chat page after a long time: what it asks for until it shows his rooms and the newest messages of
/// the first one.
/// </summary>
internal static class Visits
{
    private const int Unread = 20_000;
    private const int FirstScreen = 50;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        await using var nodes = new NodeSet(1, Servers.Sample, folder.Path);
        await nodes.StartAllAsync(default).ConfigureAwait(false);
        await using (var bob = new ClusterClient(new ClusterClientOptions { Hosts = [nodes[0].Clients], User = "bob" }))
        {
            await bob.ConnectAsync().ConfigureAwait(false);
            await bob.JoinAsync("raku").ConfigureAwait(false);
        }
        await using (var ann = new ClusterClient(new ClusterClientOptions { Hosts = [nodes[0].Clients], User = "ann" }))
        {
            await ann.ConnectAsync().ConfigureAwait(false);
            await ann.JoinAsync("raku").ConfigureAwait(false);
            foreach (var part in Enumerable.Range(0, Unread).Chunk(500))
                await Task.WhenAll(
                        part.Select(i =>
                            ann.SayAsync(
                                "raku",
                                string.Create(
                                    CultureInfo.InvariantCulture,
                                    $"Message {i} is about as long as people write them in a chat."
                                )
                            )
                        )
                    )
                    .ConfigureAwait(false);
        }
        var visits = new List<(double Ms, double Kilobytes)>();
        for (var run = 0; run <= options.Runs; run++)
        {
            var visit = await OpenAsync(nodes[0].Clients).ConfigureAwait(false);
            if (!options.Json)
                Console.Error.WriteLine($"{visit.Ms:0.0} ms, {visit.Kilobytes:0.0} KB");
            visits.Add(visit);
        }
        var warm = visits[1..];
        return new Figure("visit", Window.Median(warm.Select(v => v.Ms)), "ms")
        {
            More = new Dictionary<string, double>
            {
                ["first_ms"] = visits[0].Ms,
                ["max_ms"] = warm.Max(v => v.Ms),
                ["kilobytes"] = warm.Max(v => v.Kilobytes),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["runs"] = options.Runs,
                ["unread"] = Unread,
                ["first_screen"] = FirstScreen,
            },
        };
    }

    private static async Task<(double Ms, double Kilobytes)> OpenAsync(Uri host)
    {
        using var socket = new ClientWebSocket();
        var (started, bytes) = (Stopwatch.GetTimestamp(), 0);
        await socket.ConnectAsync(new Uri($"ws://{host.Authority}/ws?user=bob"), default).ConfigureAwait(false);
        await AskAsync("""{"op":"hello","v":1}""", 0).ConfigureAwait(false);
        var room = (await AskAsync("""{"op":"cmd","id":1,"cmd":"rooms"}""", 1).ConfigureAwait(false)).GetProperty(
            "rooms"
        )[0];
        if (room.GetProperty("unread").GetInt32() != Unread)
            throw new InvalidOperationException($"{room.GetProperty("unread")} messages are unread, not {Unread}.");
        await AskAsync("""{"op":"cmd","id":2,"cmd":"join","room":"raku","newest":0}""", 2).ConfigureAwait(false);
        var page = await AskAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $$"""{"op":"cmd","id":3,"cmd":"history","room":"raku","before":{{room.GetProperty("head").GetInt64() + 1}},"limit":{{FirstScreen}}}"""
                ),
                3
            )
            .ConfigureAwait(false);
        if (page.GetProperty("items").GetArrayLength() != FirstScreen)
            throw new InvalidOperationException("The first screen is not whole.");
        return (Stopwatch.GetElapsedTime(started).TotalMilliseconds, bytes / 1000.0);

        // The answer to a command; 0: the next frame.
        async Task<JsonElement> AskAsync(string frame, long id)
        {
            await socket
                .SendAsync(Encoding.UTF8.GetBytes(frame), WebSocketMessageType.Text, true, default)
                .ConfigureAwait(false);
            var buffer = new byte[1 << 20];
            while (true)
            {
                var length = 0;
                for (var isWhole = false; !isWhole; )
                {
                    var got = await socket.ReceiveAsync(buffer.AsMemory(length), default).ConfigureAwait(false);
                    (length, isWhole) = (length + got.Count, got.EndOfMessage);
                }
                bytes += length;
                var answer = JsonDocument.Parse(buffer.AsMemory(0, length)).RootElement.Clone();
                if (id == 0 || (answer.TryGetProperty("id", out var of) && of.GetInt64() == id))
                    return answer;
            }
        }
    }
}
