using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// A feed handler that does nothing, beside the writers of <c>persist-postgres</c>; then its delay at 1,000 messages a
/// second.
/// </summary>
internal static class Feeds
{
    public const string Wanted = "--Bench:Feed=true";

    private const int PacedRate = 1_000;
    private static readonly string s_text = new('x', 60);

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var server = PostgresServer.Durable();
        await using var node = await BenchNode
            .StartAsync("node1", folder.Path, server.ConnectionString, Wanted)
            .ConfigureAwait(false);
        var names = Enumerable.Range(0, options.Rooms).Select(i => $"room-{i}").ToArray();
        await Task.WhenAll(names.Select(room => Persist.JoinAsync(node.Rooms, room))).ConfigureAwait(false);
        var written = (long)names.Length;
        var (handled, writers, behindMs, delays) = (
            new List<Window>(),
            new List<Window>(),
            new List<double>(),
            new Latencies()
        );
        for (var run = -1; run < options.Runs; run++)
        {
            var (before, close) = (Handler.Count, Window.Open());
            var (window, callers) = await Callers
                .RunAsync(options.Callers, options.Seconds, timed: false, [], SayAsync)
                .ConfigureAwait(false);
            var feed = close(Handler.Count - before);
            var behind = await CatchUpAsync(callers.Total).ConfigureAwait(false);
            Handler.Delays = run < 0 ? null : delays;
            await CatchUpAsync(await PaceAsync().ConfigureAwait(false)).ConfigureAwait(false);
            Handler.Delays = null;
            if (run < 0)
                continue; // Warms up.
            handled.Add(feed);
            writers.Add(window);
            behindMs.Add(behind.TotalMilliseconds);
        }
        return Figure.Beside("feed", "events/s", handled, writers) with
        {
            P50Us = Latencies.Percentile([delays], 0.5),
            P99Us = Latencies.Percentile([delays], 0.99),
            More = new Dictionary<string, double> { ["catch_up_max_ms"] = behindMs.Max() },
            Config = new Dictionary<string, JsonNode?>
            {
                ["rooms"] = options.Rooms,
                ["callers"] = options.Callers,
                ["pacedRate"] = PacedRate,
                ["seconds"] = options.Seconds,
                ["runs"] = options.Runs,
            },
        };

        async ValueTask<int> SayAsync(int caller, long done)
        {
            var reply = await node
                .Rooms.SayAsync(names[(int)((caller + (done * 7)) % names.Length)], "ann", s_text)
                .ConfigureAwait(false);
            return reply.Refusal == RoomRefusal.None
                ? 1
                : throw new InvalidOperationException($"Refused: {reply.Refusal}.");
        }

        async Task<long> PaceAsync()
        {
            var sent = new List<Task>();
            for (
                var since = Stopwatch.StartNew();
                since.Elapsed.TotalSeconds < options.Seconds;
                await Task.Delay(2).ConfigureAwait(false)
            )
                while (sent.Count < since.Elapsed.TotalSeconds * PacedRate)
                    sent.Add(SayAsync(0, sent.Count).AsTask());
            await Task.WhenAll(sent).ConfigureAwait(false);
            return sent.Count;
        }

        async Task<TimeSpan> CatchUpAsync(long more)
        {
            written += more;
            var since = Stopwatch.StartNew();
            using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
            while (Handler.Count < written)
                await Task.Delay(2, limit.Token).ConfigureAwait(false);
            return since.Elapsed;
        }
    }

    /// <summary>Counts. A delay runs from when the room accepted the message, which is before its commit.</summary>
    internal sealed class Handler : IFeedHandler
    {
        private static long s_count;

        public static long Count => Interlocked.Read(ref s_count);

        public static Latencies? Delays { get; set; }

        public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            if (Delays is { } delays)
            {
                lock (delays)
                    delays.Add((long)((DateTimeOffset.UtcNow - feedEvent.Entry.At).TotalSeconds * Stopwatch.Frequency));
            }
            Interlocked.Increment(ref s_count);
            return Task.CompletedTask;
        }
    }
}
