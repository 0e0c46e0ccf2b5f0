using System.Diagnostics;
using System.Text.Json.Nodes;
using System.Threading.Channels;
using ActorCluster.Entities;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>A payment. If it names an account, its effect deposits there.</summary>
internal sealed record Payment(string? To);

internal sealed class PayerRules : IEntityRules<long, Payment, Payment>
{
    public long Initial => 0;

    public Decision<Payment> Decide(long state, Payment command, CommandContext context) => command;

    public long Apply(long state, Payment happened) => state + 1;

    public IEnumerable<Effect> EffectsOf(long state, Payment happened, CommandContext context) =>
        happened.To is { } account ? [Effect.Send("account", account, new Deposit(1))] : [];
}

/// <summary>Effects from one entity to another, in turns with the same two commands sent directly.</summary>
internal sealed class EffectRuns(BenchNode node, BenchOptions options, int[] peers)
{
    /// <summary>The setting that gives a <see cref="BenchNode"/> both kinds.</summary>
    public const string Wanted = "--Bench:Effects=true";

    private readonly IEntities<long, Payment, Payment> _payers = node.Get<IEntities<long, Payment, Payment>>();
    private readonly IEntities<Account, Deposit, Deposited> _accounts = node.Accounts;
    private readonly Pair[] _pairs = [.. Enumerable.Range(0, options.Callers).Select(number => new Pair(number))];

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        using var server = options.Postgres ? PostgresServer.Durable() : null;
        var postgres = server?.ConnectionString;
        await using var node = await BenchNode.StartAsync("node1", folder.Path, postgres, Wanted).ConfigureAwait(false);
        var peers = new List<PeerProcess>();
        using var stop = new CancellationTokenSource();
        try
        {
            while (peers.Count + 1 < options.Nodes)
                peers.Add(
                    await PeerProcess
                        .StartAsync($"node{peers.Count + 2}", folder.Path, 0, postgres, Wanted)
                        .ConfigureAwait(false)
                );
            return await new EffectRuns(node, options, [.. peers.Select(peer => peer.Id)])
                .MeasureAsync(stop.Token)
                .ConfigureAwait(false);
        }
        finally
        {
            await stop.CancelAsync().ConfigureAwait(false);
            foreach (var peer in peers)
                await peer.DisposeAsync().ConfigureAwait(false);
        }
    }

    private async Task<Figure> MeasureAsync(CancellationToken stop)
    {
        foreach (var some in _pairs.Chunk(64))
        {
            await Task.WhenAll(some.Select(SendBothAsync)).ConfigureAwait(false);
            foreach (var pair in some)
                _ = ListenAsync(pair, stop);
            await Task.WhenAll(some.Select(SendByEffectAsync)).ConfigureAwait(false);
        }

        await SaturateAsync(SendByEffectAsync, options.WarmUpSeconds).ConfigureAwait(false);
        await SaturateAsync(SendBothAsync, options.WarmUpSeconds).ConfigureAwait(false);
        List<Window> ours = [];
        List<Window> direct = [];
        for (var run = 0; run < options.Runs; run++)
        {
            ours.Add(await SaturateAsync(SendByEffectAsync, options.Seconds).ConfigureAwait(false));
            direct.Add(await SaturateAsync(SendBothAsync, options.Seconds).ConfigureAwait(false));
        }

        var (ofEffects, ofCommands) = await TimeLightLoadAsync().ConfigureAwait(false);
        var p99 = Latencies.Percentile([ofEffects], 0.99);
        var directP99 = Latencies.Percentile([ofCommands], 0.99);
        return Figure.Beside("effects", "effects/s", ours, direct) with
        {
            P50Us = Latencies.Percentile([ofEffects], 0.5),
            P99Us = p99,
            More = new Dictionary<string, double>
            {
                ["latency_ratio"] = p99 / directP99,
                ["yardstick_p50_us"] = Latencies.Percentile([ofCommands], 0.5),
                ["yardstick_p99_us"] = directP99,
                ["yardstick_cpu_us_per_op"] = Window.Median(direct.Select(window => window.CpuUsPerOp)),
                ["verified"] = await VerifyAsync().ConfigureAwait(false),
            },
            Config = new Dictionary<string, JsonNode?>
            {
                ["nodes"] = options.Nodes,
                ["postgres"] = options.Postgres,
                ["callers"] = options.Callers,
                ["seconds"] = options.Seconds,
                ["runs"] = options.Runs,
            },
        };
    }

    private async Task<Window> SaturateAsync(Func<Pair, Task<long>> send, double seconds)
    {
        var (window, _) = await Callers
            .RunAsync(_pairs.Length, seconds, timed: false, peers, SendAsync)
            .ConfigureAwait(false);
        return window;

        async ValueTask<int> SendAsync(int caller, long done)
        {
            await send(_pairs[caller]).ConfigureAwait(false);
            return 1;
        }
    }

    /// <summary>One caller alternates between the two ways.</summary>
    private async Task<(Latencies OfEffects, Latencies OfCommands)> TimeLightLoadAsync()
    {
        var ofEffects = new Latencies();
        var ofCommands = new Latencies();
        var since = Stopwatch.StartNew();
        for (var i = 0; since.Elapsed.TotalSeconds < options.Seconds * options.Runs; i = (i + 1) % _pairs.Length)
        {
            ofEffects.Add(await SendByEffectAsync(_pairs[i]).ConfigureAwait(false));
            ofCommands.Add(await SendBothAsync(_pairs[i]).ConfigureAwait(false));
        }

        return (ofEffects, ofCommands);
    }

    /// <summary>Returns the ticks from the news of the sender's commit to that of the receiver's.</summary>
    private async Task<long> SendByEffectAsync(Pair pair)
    {
        await _payers.SendAsync(pair.Payer, new Payment(pair.Watched)).ConfigureAwait(false);
        var committed = Stopwatch.GetTimestamp();
        pair.Effects++;
        return await pair.Arrivals.Reader.ReadAsync().ConfigureAwait(false) - committed;
    }

    /// <summary>Returns the ticks that the second command took.</summary>
    private async Task<long> SendBothAsync(Pair pair)
    {
        await _payers.SendAsync(pair.Payer, new Payment(To: null)).ConfigureAwait(false);
        var committed = Stopwatch.GetTimestamp();
        await _accounts.SendAsync(pair.Direct, new Deposit(1)).ConfigureAwait(false);
        return Stopwatch.GetTimestamp() - committed;
    }

    private async Task ListenAsync(Pair pair, CancellationToken stop)
    {
        try
        {
            await foreach (var _ in _accounts.ListenAsync(pair.Watched, cancel: stop).ConfigureAwait(false))
                await pair.Arrivals.Writer.WriteAsync(Stopwatch.GetTimestamp(), stop).ConfigureAwait(false);
        }
        catch (Exception cause)
        {
            pair.Arrivals.Writer.Complete(cause);
        }
    }

    private async Task<long> VerifyAsync()
    {
        foreach (var pair in _pairs)
        {
            var found = (await _accounts.GetAsync(pair.Watched).ConfigureAwait(false)).State.Deposits;
            if (found != pair.Effects)
                throw new InvalidOperationException($"{pair.Watched} has {found} deposits of {pair.Effects} effects.");
        }

        return _pairs.Sum(pair => pair.Effects);
    }

    /// <summary>One caller's entities. Only the effects pay for the subscription by which their end is seen.</summary>
    private sealed class Pair(int number)
    {
        public string Payer { get; } = $"payer-{number}";

        public string Watched { get; } = $"watched-{number}";

        public string Direct { get; } = $"direct-{number}";

        public Channel<long> Arrivals { get; } = Channel.CreateBounded<long>(1);

        public long Effects { get; set; }
    }
}
