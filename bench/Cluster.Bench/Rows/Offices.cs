using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Bench.Office;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// A working day: clients that act as the chat page, in turns with the same clients when they only listen.
/// </summary>
internal static class Offices
{
    /// <summary>Above this share of busy cores, work waits for a core, and is batched more than it would be.</summary>
    private const double SaturatedAt = 0.85;

    /// <summary>Before each window, until the first messages are typed and their read marks are due.</summary>
    private static readonly TimeSpan s_leadIn = TimeSpan.FromSeconds(2);

    private static readonly TimeSpan s_returnLimit = TimeSpan.FromSeconds(60);

    public static Task<Figure> DayAsync(BenchOptions options, TempFolder folder) =>
        RunAsync(
            "office",
            options,
            folder,
            new Plan(
                Floor.Mixed(options.Users ?? 2_000),
                options.Nodes,
                options.Unread ?? 10,
                Rate: 100,
                MovesAround: true
            )
        );

    /// <summary>One node, on which everybody looks at the same busy room.</summary>
    public static Task<Figure> OneRoomAsync(BenchOptions options, TempFolder folder) =>
        RunAsync(
            "office-room",
            options,
            folder,
            new Plan(Floor.Shared(options.Users ?? 200), Nodes: 1, options.Unread ?? 90, Rate: 10, MovesAround: false)
        );

    private static async Task<Figure> RunAsync(string name, BenchOptions options, TempFolder folder, Plan plan)
    {
        var began = Stopwatch.GetTimestamp();
        await using var cluster = new OfficeCluster(options, folder, plan.Nodes);
        await cluster.StartAsync(plan.Floor, plan.Unread).ConfigureAwait(false);
        Tell(
            options,
            $"{plan.Floor.Members.Count} rooms are ready after {Stopwatch.GetElapsedTime(began).TotalSeconds:0} s"
        );
        using var day = new Workday(plan.Floor, cluster.Addresses, plan.Rate, plan.MovesAround);
        await cluster.WelcomeAsync(day).ConfigureAwait(false);
        Tell(options, $"{day.Devices.Count} pages are open after {Stopwatch.GetElapsedTime(began).TotalSeconds:0} s");
        await WhileWorkingAsync(day, () => Task.Delay(TimeSpan.FromSeconds(options.WarmUpSeconds)))
            .ConfigureAwait(false);

        var figure = await CompareAsync(name, options, cluster, day).ConfigureAwait(false);
        var more = new Dictionary<string, double>(figure.More);
        if (more["busy"] > SaturatedAt)
            await Console
                .Error.WriteLineAsync("The cores are saturated, so these figures measure queues. Use fewer --users.")
                .ConfigureAwait(false);
        if (plan.Nodes > 1)
        {
            var entries = day.Sum(page => page.Entries);
            var waits = await KillAsync(options, cluster, day).ConfigureAwait(false);
            more["return_entries"] = (double)(day.Sum(page => page.Entries) - entries) / waits.Count;
            more["return_ms"] = waits.Max();
            more["return_median_ms"] = Window.Median(waits);
        }

        more["notices"] = cluster.Notices;
        more["missing"] = day.Missing;
        var rejections = day.Rejections;
        more["failed"] = rejections.Count;
        more["rejected_messages"] = rejections.Count(rejected => rejected.MessageTo is not null);
        foreach (var rejected in rejections)
            await Console
                .Error.WriteLineAsync($"Rejected: {rejected.Command} with {rejected.Error}")
                .ConfigureAwait(false);
        return figure with
        {
            More = more,
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = plan.Nodes,
                ["users"] = plan.Floor.Users,
                ["rooms"] = plan.Floor.Members.Count,
                ["unread"] = plan.Unread,
                ["messages_per_s"] = plan.Rate,
                ["inbox"] = options.Inbox,
                ["server"] = options.IsTemplate ? "template" : "sample",
                ["store"] = options.Postgres ? "postgres" : "sqlite",
                ["runs"] = options.Runs,
            },
        };
    }

    private static async Task<Figure> CompareAsync(
        string name,
        BenchOptions options,
        OfficeCluster cluster,
        Workday day
    )
    {
        List<Turn> pages = [];
        List<Turn> listeners = [];
        for (var run = 0; run < options.Runs; run++)
        {
            pages.Add(await MeasureAsync(options, cluster, day, onlyListen: false).ConfigureAwait(false));
            listeners.Add(await MeasureAsync(options, cluster, day, onlyListen: true).ConfigureAwait(false));
            Tell(options, $"pages: {pages[^1]}; listeners: {listeners[^1]}");
        }

        var cpu = Window.Median(pages.Select(turn => turn.Window.CpuUsPerOp));
        return new Figure(name, cpu, "us/delivery")
        {
            Yardstick = Window.Median(listeners.Select(turn => turn.Window.CpuUsPerOp)),
            Ratio = Window.Median(
                pages.Zip(listeners, (page, listener) => page.Window.CpuUsPerOp / listener.Window.CpuUsPerOp)
            ),
            CpuUsPerOp = cpu,
            Steal = pages.Concat(listeners).Average(turn => turn.Window.Steal),
            More = new Dictionary<string, double>
            {
                ["cores"] = Window.Median(pages.Select(turn => turn.Cores)),
                ["node_cores"] = Window.Median(pages.Select(turn => turn.Cores - turn.DatabaseCores)),
                ["database_cores"] = Window.Median(pages.Select(turn => turn.DatabaseCores)),
                ["busy"] = Window.Median(pages.Select(turn => turn.Window.Busy)),
                ["listener_cores"] = Window.Median(listeners.Select(turn => turn.Cores)),
                ["deliveries_per_s"] = Window.Median(pages.Select(turn => turn.Window.Rate)),
                ["commands_per_s"] = Window.Median(pages.Select(turn => turn.Commands / turn.Window.Seconds)),
                ["frames_per_s"] = Window.Median(pages.Select(turn => turn.Frames / turn.Window.Seconds)),
            },
        };
    }

    private static async Task<Turn> MeasureAsync(
        BenchOptions options,
        OfficeCluster cluster,
        Workday day,
        bool onlyListen
    )
    {
        await day.ListenAsync(onlyListen).ConfigureAwait(false);
        Turn? turn = null;
        await WhileWorkingAsync(day, async () =>
            {
                await Task.Delay(s_leadIn).ConfigureAwait(false);
                cluster.Profile?.Reset();
                var close = cluster.OpenWindow();
                var before = (
                    day.Delivered,
                    Commands: day.Sum(page => page.Commands),
                    Frames: day.Devices.Sum(device => device.Frames)
                );
                await Task.Delay(TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false);
                var (window, databaseCores) = close(day.Delivered - before.Delivered);
                if (!onlyListen)
                    cluster.Profile?.Print();
                turn = new Turn(
                    window,
                    databaseCores,
                    day.Sum(page => page.Commands) - before.Commands,
                    day.Devices.Sum(device => device.Frames) - before.Frames
                );
            })
            .ConfigureAwait(false);
        return turn!;
    }

    /// <summary>
    /// Kills a node. Returns after how many milliseconds each of its devices had its list and its open room again.
    /// </summary>
    private static async Task<List<double>> KillAsync(BenchOptions options, OfficeCluster cluster, Workday day)
    {
        await day.ListenAsync(onlyListen: false).ConfigureAwait(false);
        var victim = options.Kill > 0 ? (options.Kill - 1) % cluster.Nodes.Count : cluster.Nodes.Count - 1;
        var hit = day.Devices.Where(device => device.Node == victim).ToList();
        if (hit.Count == 0)
            throw new InvalidOperationException("The node to kill has already lost its clients. Is the machine busy?");
        List<double> waits = [];
        await WhileWorkingAsync(day, async () =>
            {
                await Task.Delay(s_leadIn).ConfigureAwait(false);
                cluster.Profile?.Reset();
                var killed = Stopwatch.GetTimestamp();
                await cluster.Nodes.KillAsync(victim).ConfigureAwait(false);
                for (var look = 0; hit.Count(device => !(device.ReturnedAt > killed)) is > 0 and var away; look++)
                {
                    if (look % 10 == 0)
                        Tell(
                            options,
                            $"{away} pages are away after {Stopwatch.GetElapsedTime(killed).TotalSeconds:0.0} s"
                        );
                    if (Stopwatch.GetElapsedTime(killed) > s_returnLimit)
                        throw new TimeoutException(
                            $"{away} pages were not back within {s_returnLimit.TotalSeconds} s."
                        );
                    await Task.Delay(100).ConfigureAwait(false);
                }

                cluster.Profile?.Print();
                waits.AddRange(
                    hit.Select(device => Stopwatch.GetElapsedTime(killed, device.ReturnedAt!.Value).TotalMilliseconds)
                );
            })
            .ConfigureAwait(false);
        return waits;
    }

    private static async Task WhileWorkingAsync(Workday day, Func<Task> observe)
    {
        using var stop = new CancellationTokenSource();
        var working = day.WorkAsync(stop.Token);
        try
        {
            await observe().ConfigureAwait(false);
        }
        finally
        {
            await stop.CancelAsync().ConfigureAwait(false);
        }

        await working.ConfigureAwait(false);
    }

    private static void Tell(BenchOptions options, string progress)
    {
        if (!options.Json)
            Console.Error.WriteLine(progress);
    }

    private sealed record Plan(Floor Floor, int Nodes, int Unread, int Rate, bool MovesAround);

    /// <summary>
    /// A window of deliveries, with the commands that the clients sent and the frames that they received.
    /// </summary>
    private sealed record Turn(Window Window, double DatabaseCores, long Commands, long Frames)
    {
        public double Cores => Window.Cores;

        public override string ToString() =>
            $"{Window.CpuUsPerOp:0} us, {Cores:0.00} cores, {Window.Operations} deliveries, {Commands} commands, {Frames} frames";
    }
}
