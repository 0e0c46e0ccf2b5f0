using System.Diagnostics;
using System.Globalization;
using ActorCluster.Demo;
using ActorCluster.Demo.Checking;
using ActorCluster.MultiNode.Tests.Nemesis.Auctions;
using ActorCluster.MultiNode.Tests.Nemesis.Orders;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// One run: nodes, store and users; faults one after another, each healed and overcome before the next; then the
/// checkers.
/// </summary>
internal sealed class NemesisRun : IAsyncDisposable
{
    /// <summary>
    /// After a fault has healed, every command is answered within that time. Akka.NET's own timeouts are longer than
    /// ours.
    /// </summary>
    private TimeSpan RecoveryMax => TimeSpan.FromSeconds(_options.ExistingCluster is null ? 15 : 60);

    /// <summary>
    /// Until a node that was started or let go serves again. Longer than the above: it is no outage, and runtimes start
    /// slowly on a busy machine.
    /// </summary>
    private TimeSpan ReadyMax => TimeSpan.FromSeconds(_options.ExistingCluster is null ? 45 : 75);

    private static readonly TimeSpan GiveUp = TimeSpan.FromSeconds(90);

    /// <summary>On a busy machine the time may be over before a run has shown anything.</summary>
    private const int FaultsMin = 4;

    private const int FaultsMax = 5_000;

    private readonly NemesisOptions _options;
    private readonly string _folder;
    private readonly NemesisNetwork _network;
    private readonly List<string> _findings = [];
    private readonly List<DoneFault> _done = [];
    private readonly List<long> _served = [];
    private readonly long _started = Stopwatch.GetTimestamp();
    private readonly EffectSink _sink;
    private readonly FeedWitness _feed = new();
    private int _violations;

    private NemesisRun(NemesisOptions options, string folder, NemesisNetwork network, Arena arena, EffectSink sink) =>
        (_options, _folder, _network, Arena, _sink) = (options, folder, network, arena, sink);

    private Arena Arena { get; }

    public static async Task<NemesisReport> RunAsync(NemesisOptions options, string folder, NemesisNetwork network)
    {
        await using var run = await StartAsync(options, folder, network);
        return await run.RunAsync();
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in Arena.Nodes.Append(Arena.OnCopy))
            await node.DisposeAsync();
        await Arena.Store.DisposeAsync();
        _feed.Dispose();
        await _sink.DisposeAsync();
    }

    /// <summary>The store and all nodes, each ready before the next is started.</summary>
    private static async Task<NemesisRun> StartAsync(NemesisOptions options, string folder, NemesisNetwork network)
    {
        var store = await PostgresHost.StartNewAsync(folder);
        var sink = await EffectSink.MakeAsync(folder);
        var clocks = new WallClocks(folder);
        await clocks.BuildAsync();
        List<SampleNode> nodes = [.. Enumerable.Range(0, options.Nodes).Select(NodeOf)];
        foreach (var node in nodes.Where((_, i) => options.Scenario is not null || i % 2 == 0))
            node.Release = options.Before ?? node.Release;
        var onCopy = NodeAt(
            options.Nodes,
            folder,
            network[options.Nodes],
            clocks,
            [$"--Cluster:Store:Postgres={PostgresHost.ConnectionString(StoreFaults.Copy)}"]
        );
        var run = new NemesisRun(
            options,
            folder,
            network,
            new(network, nodes, store, clocks, options.Before, onCopy),
            sink
        );
        try
        {
            foreach (var node in run.Arena.Nodes)
            {
                await node.StartAsync();
                await node.ReadyAsync(TimeSpan.FromSeconds(60));
                if (node != run.Arena.Nodes[0])
                    continue;
                await using var admin = await store.OpenAsync();
                await StoreAudit.BeginAsync(admin);
            }
            return run;
        }
        catch
        {
            await run.DisposeAsync();
            throw;
        }

        SampleNode NodeOf(int i)
        {
            string[] more =
            [
                $"--Sample:Beacon={sink.Path}",
                .. options.HasFeed ? FeedWitness.Settings : [],
                .. options.Settings,
            ];
            if (options.Scenario == Switchover.Name)
                more = [.. more, $"--Cluster:Store:Postgres={store.BehindOneName()}"];
            if (options.HasAuctions)
                more = [.. more, AuctionServer.Flag];
            if (options.HasOrders)
                more = [.. more, OrderServer.Flag];
            if (options.ExistingCluster is null)
                return NodeAt(i, folder, network[i], clocks, more);
            var seeds = string.Join(',', Enumerable.Range(0, options.Nodes).Select(seed => network[seed].Link));
            return NodeAt(
                i,
                folder,
                network[i],
                clocks,
                [$"--{StockServer.Downing}={options.ExistingCluster}", $"--Stock:Seeds={seeds}", .. more],
                isStock: true
            );
        }
    }

    private static SampleNode NodeAt(
        int index,
        string folder,
        NodePlace place,
        WallClocks clocks,
        string[] more,
        bool isStock = false
    )
    {
        var name = string.Create(CultureInfo.InvariantCulture, $"node{index + 1}");
        var url = place.Clients.GetLeftPart(UriPartial.Authority);
        string[] cluster = isStock
            ? [$"--Stock:Link={place.Link}", $"--Stock:Journal={PostgresHost.ConnectionString()};Search Path=public"]
            :
            [
                $"--Cluster:Node:Link={place.Link}",
                $"--Cluster:Store:Postgres={PostgresHost.ConnectionString()}",
                $"--Cluster:Secret={SampleCluster.Secret}",
            ];
        string[] arguments =
        [
            $"--urls={url}",
            $"--Cluster:Node:Name={name}",
            $"--Cluster:Node:Clients={url}",
            $"--Cluster:Data={Directory.CreateDirectory(Path.Combine(folder, name)).FullName}",
            .. cluster,
            .. more,
        ];
        return new SampleNode(
            name,
            place.Clients,
            0,
            Path.Combine(folder, $"{name}.log"),
            arguments,
            [.. place.Within, .. clocks.Within(name)]
        )
        {
            Release =
                isStock || more.Contains(AuctionServer.Flag) || more.Contains(OrderServer.Flag)
                    ? typeof(StockServer).Assembly.Location
                    : SampleNode.Assembly,
        };
    }

    private async Task<NemesisReport> RunAsync()
    {
        List<Uri> hosts = [.. Arena.Nodes.Select(n => n.Clients)];
        await using var crowd = await Crowd.GatherAsync(hosts, _options.Users, _options.Pause);
        var attendees = await Attendees.GatherAsync(hosts, crowd.Errors);
        using var auctions = _options.HasAuctions ? new AuctionHouse(hosts) : null;
        using var shop = _options.HasOrders ? await Shop.OpenAsync(hosts, Arena.Store) : null;
        await using (attendees)
            await (_options.Scenario is { } scenario ? PlayAsync(scenario, crowd) : DisturbAsync(crowd));
        return await JudgeAsync(crowd, attendees, auctions, shop);
    }

    private async Task PlayAsync(string scenario, Crowd crowd)
    {
        var scenarios = new Scenarios(Arena, crowd, _options);
        for (var run = 0; run < _options.Runs && _violations == 0; run++)
        {
            var at = (long)Stopwatch.GetElapsedTime(_started).TotalMilliseconds;
            try
            {
                _served.Add((long)(await scenarios.RunAsync(scenario, run)).TotalMilliseconds);
                _done.Add(
                    new DoneFault(
                        scenario,
                        $"{scenario}: served after {_served[^1]} ms; healed",
                        at,
                        (long)Stopwatch.GetElapsedTime(_started).TotalMilliseconds
                    )
                );
                await OvercomeAsync(crowd, run);
            }
            catch (Exception cause) when (cause is InvalidOperationException or TimeoutException)
            {
                Violate($"{scenario}: {cause.Message}");
            }
        }
    }

    private async Task DisturbAsync(Crowd crowd)
    {
        var kinds = FaultKinds
            .All.Where(k =>
                !_network.NotInjected.ContainsKey(k) && (k != FaultKinds.Release || _options.Before is not null)
            )
            .ToList();
        if (_options.Only.FirstOrDefault(k => !kinds.Contains(k)) is { } unknown)
            throw new CouldNotRunException(
                $"--only names '{unknown}', which cannot be injected here; there are {string.Join(", ", kinds)}."
            );
        if (_options.Only.Count > 0)
            kinds = [.. _options.Only];
        // A short run has short faults, lest it has but a few.
        var plan = new FaultPlan(
            _options.Seed,
            _options.Nodes,
            kinds,
            TimeSpan.FromSeconds(Math.Max(1, _options.Time.TotalSeconds / 15))
        );
        var begun = Stopwatch.GetTimestamp();
        while (_done.Count < FaultsMin || (_done.Count < FaultsMax && Stopwatch.GetElapsedTime(begun) < _options.Time))
        {
            var episode = plan.Next();
            var from = _done.Count;
            await Task.WhenAll(episode.Select(e => DoAsync(e.After, e.Fault, begun)));
            await OvercomeAsync(crowd, from);
            await NemesisJson.SaveAsync(_folder, new DonePlan(_options.Seed, _options.Nodes, _options.Users, _done));
            if (_violations > 20)
                return; // Nothing more to learn.
            await Task.Delay(plan.Calm());
        }
    }

    private async Task DoAsync(TimeSpan after, Fault fault, long begun)
    {
        await Task.Delay(after);
        var at = (long)Stopwatch.GetElapsedTime(begun).TotalMilliseconds;
        try
        {
            var heal = await fault.InjectAsync(Arena);
            await Task.Delay(fault.For);
            await heal();
        }
        catch (InvalidOperationException cause)
        {
            Violate($"{fault.What}: {cause.Message}");
        }
        var done = new DoneFault(fault.Kind, fault.What, at, (long)Stopwatch.GetElapsedTime(begun).TotalMilliseconds);
        lock (_done)
            _done.Add(done);
    }

    // Every user is served, every node is ready, and none has exited that was not made to.
    private async Task OvercomeAsync(Crowd crowd, int from)
    {
        var healed = Stopwatch.GetTimestamp();
        var what = string.Join(" + ", _done.Skip(from).Select(d => d.What));
        // Where nobody was left to go on, all runtimes start at once.
        var bound = _done.Skip(from).Any(d => d.Kind == FaultKinds.KillAll) ? ReadyMax : RecoveryMax;
        var recovered = await crowd.RecoveredAsync(healed, bound);
        if (recovered is null)
        {
            Violate(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{bound.TotalSeconds} s after '{what}' healed: {crowd.Describe(healed)}"
                )
            );
            recovered = await crowd.RecoveredAsync(healed, GiveUp)
                ?? throw new CouldNotRunException(
                    $"Nothing is served {GiveUp.TotalSeconds} s after '{what}' healed; see {_folder}. {string.Join(' ', _findings)}"
                );
        }
        foreach (var done in _done.Skip(from))
            done.RecoveryMs = (long)recovered.Value.TotalMilliseconds;
        await Console.Error.WriteLineAsync(
            string.Create(
                CultureInfo.InvariantCulture,
                $"nemesis: {Stopwatch.GetElapsedTime(_started).TotalSeconds, 6:0.0} s  {what}, overcome after {recovered.Value.TotalMilliseconds:0} ms"
            )
        );

        for (var i = 0; i < Arena.Nodes.Count; i++)
            await BeReadyAsync(i, healed, what);
    }

    private async Task BeReadyAsync(int index, long healed, string what)
    {
        var node = Arena.Nodes[index];
        while (!await node.IsReadyAsync())
        {
            if (node.Process.HasExited)
            {
                Violate(
                    $"{node.Name} exited with {node.Process.ExitCode} after '{what}': {node.Lines.LastOrDefault()}"
                );
                await Arena.StartAsync(index);
            }
            else if (Stopwatch.GetElapsedTime(healed) > GiveUp)
            {
                throw new CouldNotRunException(
                    $"{node.Name} was not ready {GiveUp.TotalSeconds} s after '{what}' healed: {await node.DescribeAsync()}"
                );
            }
            await Task.Delay(100);
        }
        if (Stopwatch.GetElapsedTime(healed) is var took && took > ReadyMax)
            Violate(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{node.Name} was ready only {took.TotalSeconds:0.0} s after '{what}' healed."
                )
            );
    }

    private async Task<NemesisReport> JudgeAsync(Crowd crowd, Attendees attendees, AuctionHouse? auctions, Shop? shop)
    {
        if (!await crowd.StopTalkingAsync(RecoveryMax))
            Violate($"Commands were not answered at the end: {crowd.Describe(0)}");
        await using (var admin = await Arena.Store.OpenAsync())
            if (!await crowd.ReachAsync(JournalReader.ReadHeads(admin), RecoveryMax))
                Violate("Somebody was not delivered all there is at the end.");
        await crowd.DisposeAsync();
        OrderReport? ordered;
        await using (var admin = await Arena.Store.OpenAsync())
            ordered = shop is null ? null : await shop.JudgeAsync(admin, RecoveryMax, Violate);
        AuctionReport? sold;
        await using (var admin = await Arena.Store.OpenAsync())
            sold = auctions is null ? null : await auctions.JudgeAsync(admin, RecoveryMax, Violate);
        await using (var admin = await Arena.Store.OpenAsync())
            foreach (var finding in _options.HasFeed ? await _feed.JudgeAsync(admin, ReadyMax) : [])
                Violate(finding);
        foreach (var node in Arena.Nodes.Reverse())
            if (await node.StopAsync() is var code && code != 0)
                Violate(
                    $"{node.Name} answered SIGTERM with {code?.ToString(CultureInfo.InvariantCulture) ?? "nothing"}."
                );

        await _sink.DisposeAsync();
        if (_sink.Order.Effects == 0)
            Violate("The controller never ran.");
        if (_sink.Order.Finding is { } overlap)
            Violate(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{_sink.Order.Overlapping} effects of the controller came after those of a later term. {overlap}"
                )
            );

        await using var store = await Arena.Store.OpenAsync();
        var result = HistoryChecker.Check(crowd.Histories, crowd.Observed, JournalReader.Read(store));
        foreach (var broken in await StoreAudit.RunAsync(store))
            Violate(broken);
        foreach (var broken in attendees.Judge(store))
            Violate(broken);
        if (!result.Clean && result.Lost == 0 && result.Duplicated == 0 && result.OutOfOrder == 0)
            _violations++; // Its notes say what.
        _findings.AddRange(result.Notes);
        foreach (var error in crowd.Errors.Take(5))
            await Console.Error.WriteLineAsync($"nemesis: a command ended unknown: {error}");
        var byKind = new SortedDictionary<string, int>(StringComparer.Ordinal);
        foreach (var done in _done)
            byKind[done.Kind] = byKind.GetValueOrDefault(done.Kind) + 1;
        return new NemesisReport
        {
            Seconds = Math.Round(Stopwatch.GetElapsedTime(_started).TotalSeconds, 1),
            Faults = _done.Count,
            ByKind = byKind,
            NotInjected =
            [
                .. _network.NotInjected.OrderBy(n => n.Key, StringComparer.Ordinal).Select(n => $"{n.Key}: {n.Value}"),
            ],
            Sent = result.Sent,
            Acknowledged = result.Acknowledged,
            Lost = result.Lost,
            Duplicates = result.Duplicated,
            OutOfOrder = result.OutOfOrder,
            MaxRecoveryMs = _done.Count == 0 ? 0 : _done.Max(d => d.RecoveryMs),
            Violations = _violations,
            Findings = _findings,
            Seed = _options.Seed,
            Nodes = Arena.Nodes.Count,
            Delivered = result.Delivered,
            LongestWaitMs = (long)crowd.LongestWait.TotalMilliseconds,
            ClientErrors = crowd.Errors.Count,
            InConference = attendees.Acknowledged,
            Auctions = sold,
            Orders = ordered,
            ServedMs = _served.Count > 0 ? [.. _served.Order()] : null,
            Terms = _sink.Order.Terms,
            Effects = _sink.Order.Effects,
            Overlapping = _sink.Order.Overlapping,
            FeedEvents = _feed.Events,
            FeedRepeats = _feed.Repeats,
        };
    }

    private void Violate(string finding)
    {
        lock (_findings)
        {
            _violations++;
            _findings.Add(finding);
        }
    }
}
