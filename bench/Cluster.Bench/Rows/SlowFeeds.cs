using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// How long the events of other rooms wait while a feed handler takes 20 s for each message of one busy room.
/// </summary>
internal static class SlowFeeds
{
    public const string Wanted = "--Bench:SlowFeed=true";

    private const string SlowRoom = "slow";
    private const int SlowSeconds = 20;
    private const int OtherRooms = 20;

    /// <summary>Messages a second in the slow room, and as many in all others together.</summary>
    private const int Rate = 100;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        await using var node = await BenchNode.StartAsync("node1", folder.Path, null, Wanted).ConfigureAwait(false);
        var others = Enumerable.Range(0, OtherRooms).Select(i => $"room-{i}").ToArray();
        await Task.WhenAll(others.Append(SlowRoom).Select(room => Persist.JoinAsync(node.Rooms, room)))
            .ConfigureAwait(false);
        await UntilAsync(() => Handler.Count == OtherRooms).ConfigureAwait(false);

        var delays = Handler.Delays = new Latencies();
        var sent = new List<Task>();
        var since = Stopwatch.StartNew();
        while (since.Elapsed.TotalSeconds < options.Seconds * options.Runs)
        {
            while (sent.Count < since.Elapsed.TotalSeconds * Rate)
                sent.Add(Task.WhenAll(SayAsync(SlowRoom), SayAsync(others[sent.Count % OtherRooms])));
            await Task.Delay(2).ConfigureAwait(false);
        }
        await Task.WhenAll(sent).ConfigureAwait(false);
        await UntilAsync(() => Handler.Count >= OtherRooms + sent.Count).ConfigureAwait(false);

        return new Figure("feed-slow", Handler.Longest.TotalMilliseconds, "ms")
        {
            P50Us = Latencies.Percentile([delays], 0.5),
            P99Us = Latencies.Percentile([delays], 0.99),
            More = new Dictionary<string, double> { ["other_events"] = sent.Count },
            Config = new Dictionary<string, JsonNode?>
            {
                ["slowSeconds"] = SlowSeconds,
                ["rate"] = Rate,
                ["seconds"] = options.Seconds * options.Runs,
            },
        };

        async Task SayAsync(string room)
        {
            var reply = await node.Rooms.SayAsync(room, "ann", "hello").ConfigureAwait(false);
            if (reply.Refusal != RoomRefusal.None)
                throw new InvalidOperationException($"Refused: {reply.Refusal}.");
        }
    }

    private static async Task UntilAsync(Func<bool> isSo)
    {
        using var limit = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        while (!isSo())
            await Task.Delay(2, limit.Token).ConfigureAwait(false);
    }

    /// <summary>Counts the events of the other rooms. A delay runs from when the room accepted the message.</summary>
    internal sealed class Handler : IFeedHandler
    {
        private static long s_count;

        public static long Count => Interlocked.Read(ref s_count);

        public static Latencies? Delays { get; set; }

        public static TimeSpan Longest { get; private set; }

        public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            if (feedEvent.Room == SlowRoom)
                return feedEvent.Entry.Kind == RoomEntryKind.Said
                    ? Task.Delay(TimeSpan.FromSeconds(SlowSeconds), cancel)
                    : Task.CompletedTask;
            if (Delays is { } delays)
            {
                var delay = DateTimeOffset.UtcNow - feedEvent.Entry.At;
                lock (delays)
                {
                    delays.Add((long)(delay.TotalSeconds * Stopwatch.Frequency));
                    if (delay > Longest)
                        Longest = delay;
                }
            }
            Interlocked.Increment(ref s_count);
            return Task.CompletedTask;
        }
    }
}
