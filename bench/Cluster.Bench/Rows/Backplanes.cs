using System.Net.WebSockets;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Chat;
using ActorCluster.Bench.Yardsticks;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.Bench.Rows;

/// <summary>One hub over our backplane, in turns with the same hub over Redis.</summary>
internal static class Backplanes
{
    private const int BusyMessages = 300;

    /// <summary>
    /// Large messages, so that the socket buffers of a client that does not read are full within seconds.
    /// </summary>
    private static readonly Shape s_busy = new(Rooms: 1, Members: 12, TextCharacters: 8_000);

    public static Task<Figure> RateAsync(BenchOptions options, TempFolder folder) =>
        Comparison.RunAsync("backplane", options, use => OursAsync(options, use), Chats.OverRedis(options));

    /// <summary>
    /// The p99 of a busy group with one more client that does not read, as a multiple of the p99 without it.
    /// </summary>
    public static async Task<Figure> SlowClientAsync(BenchOptions options, TempFolder folder)
    {
        List<Stall> our = [];
        List<Stall> their = [];
        await OursAsync(options, async side => our = await StallsAsync(options, side).ConfigureAwait(false))
            .ConfigureAwait(false);
        await Chats
            .OverRedis(options)(async side => their = await StallsAsync(options, side).ConfigureAwait(false))
            .ConfigureAwait(false);
        return new Figure(
            "backplane-slow",
            Window.Median(our.Select(run => run.P99Us / run.UsualP99Us)),
            "times the usual p99"
        )
        {
            P99Us = Window.Median(our.Select(run => run.P99Us)),
            Yardstick = Window.Median(their.Select(run => run.P99Us / run.UsualP99Us)),
            More = new Dictionary<string, double>
            {
                ["usual_p99_us"] = Window.Median(our.Select(run => run.UsualP99Us)),
                ["closed"] = our.Count(run => run.IsClosed),
                ["peer_p99_us"] = Window.Median(their.Select(run => run.P99Us)),
                ["peer_usual_p99_us"] = Window.Median(their.Select(run => run.UsualP99Us)),
                ["peer_closed"] = their.Count(run => run.IsClosed),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["members"] = s_busy.Members,
                ["messages_per_s"] = BusyMessages,
                ["runs"] = options.Runs,
            },
        };
    }

    private static async Task<List<Stall>> StallsAsync(BenchOptions options, Side side)
    {
        using var crowd = await Audience.GatherAsync(side.Dialect, side.Nodes, s_busy).ConfigureAwait(false);
        await TalkAsync(options.WarmUpSeconds).ConfigureAwait(false);
        List<Stall> runs = [];
        for (var run = 0; run < options.Runs; run++)
        {
            var usual = await TalkAsync(3 * options.Seconds).ConfigureAwait(false);
            using var deaf = await side
                .Dialect.ConnectAsync(side.Nodes[run % side.Nodes.Count], "deaf", crowd.RoomOf(0))
                .ConfigureAwait(false);
            var stalled = await TalkAsync(3 * options.Seconds).ConfigureAwait(false);
            runs.Add(new Stall(usual.P99Us, stalled.P99Us, await EndsAsync(deaf).ConfigureAwait(false)));
            if (!options.Json)
                Console.Error.WriteLine(runs[^1]);
        }
        return runs;

        Task<Audience.Turn> TalkAsync(double seconds) => crowd.PaceAsync(BusyMessages * s_busy.Members, seconds, []);
    }

    /// <summary>Reads what the kernel still holds, and tells whether the server has ended the connection.</summary>
    private static async Task<bool> EndsAsync(WebSocket socket)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(3));
        var buffer = new byte[65_536];
        try
        {
            while (socket.State == WebSocketState.Open)
                await socket.ReceiveAsync(buffer, limit.Token).ConfigureAwait(false);
            return true;
        }
        catch (Exception end) when (end is WebSocketException or OperationCanceledException)
        {
            return !limit.IsCancellationRequested;
        }
    }

    private static async Task OursAsync(BenchOptions options, Func<Side, Task> use)
    {
        using var ours = new Children();
        var links = FreePorts.From(9400, options.Nodes);
        List<Uri> nodes = [];
        foreach (var link in links)
            nodes.Add(
                new(await ours.StartAsync(WebNode.BackplaneCommand, $"{link}", $"{links[0]}").ConfigureAwait(false))
            );
        await use(new(Dialect.SignalR, nodes, () => ours.Ids)).ConfigureAwait(false);
    }

    private sealed record Stall(double UsualP99Us, double P99Us, bool IsClosed);
}
