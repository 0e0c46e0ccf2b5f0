using System.Diagnostics;
using System.Text.Json;
using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests.Nemesis;

/// <summary>
/// One fault that lasts until it is overcome, and how long users wait for that: until each was answered in each of his
/// rooms.
/// </summary>
internal sealed class Scenarios(Arena arena, Crowd crowd, NemesisOptions options)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(60);

    private readonly Random _random = new(options.Seed);
    private int _linksCut;

    /// <summary>
    /// Each takes the node whose turn it is, and leaves all healed. What must not happen is thrown as
    /// <see cref="InvalidOperationException"/>.
    /// </summary>
    public static IReadOnlyDictionary<string, Func<Scenarios, int, Task<TimeSpan>>> All { get; } =
        new Dictionary<string, Func<Scenarios, int, Task<TimeSpan>>>
        {
            ["killed"] = (s, node) => s.DuringAsync("kill", node),
            ["silent-host"] = (s, node) => s.DuringAsync("isolate", node),
            ["silent-oldest"] = async (s, _) => await s.DuringAsync("isolate", (await s.ByAgeAsync())[0]),
            ["frozen-owner"] = (s, node) => s.DuringAsync("pause", node),
            ["links-cut"] = (s, node) => s.DuringAsync("links-drop", node),
            ["one-link"] = (s, node) => s.OneLinkAsync(node),
            ["one-link-restarts"] = (s, node) => s.OneLinkAsync(node, s.RestartsAsync),
            ["store-cut"] = (s, node) => s.DuringAsync("store-drop", node),
            ["stranded"] = (s, node) => s.DuringAsync("strand", node),
            ["all-killed"] = (s, _) => s.AllKilledAsync(),
            ["store-away"] = (s, _) => s.StoreAwayAsync(),
            [Switchover.Name] = (s, _) => s.SwitchoverAsync(),
            ["rolling"] = (s, _) => s.RollingAsync(),
        };

    /// <summary>
    /// Waits until the rooms are spread, and plays it: to the oldest node in the first run, the second oldest in the
    /// next.
    /// </summary>
    public async Task<TimeSpan> RunAsync(string name, int run)
    {
        await SpreadAsync();
        await ServedAsync(Stopwatch.GetTimestamp());
        return await All[name](this, (await ByAgeAsync())[run % arena.Nodes.Count]);
    }

    private async Task<TimeSpan> DuringAsync(string kind, int node)
    {
        var (others, begun) = (await LivesAsync(except: node), Stopwatch.GetTimestamp());
        var heal = await new FaultPlan(options.Seed, options.Nodes, [kind], Limit).Make(kind, node).InjectAsync(arena);
        TimeSpan took;
        try
        {
            took = Stopwatch.GetElapsedTime(begun) + await ServedAsync(Stopwatch.GetTimestamp());
            if ((await ByAgeAsync()).Contains(node))
                throw new InvalidOperationException(
                    "All were served while the node was still in: it had none of their rooms. Give more --users."
                );
        }
        finally
        {
            await heal();
        }
        await Await.UntilAsync(
            "it is back",
            Limit,
            async () => (await ByAgeAsync()).Contains(node),
            arena.Nodes[node].DescribeAsync
        );
        return await LivesAsync(except: node) == others
            ? took
            : throw new InvalidOperationException("A node began anew to which nothing was done.");
    }

    /// <summary>Two nodes lose each other, and nobody else: in silence, one way, or with resets.</summary>
    private async Task<TimeSpan> OneLinkAsync(int node, Func<int, Task>? meanwhile = null)
    {
        var (lives, begun, kind) = (await LivesAsync(), Stopwatch.GetTimestamp(), _linksCut++ % 3);
        var heal = await arena.Network.CutAsync(
            node,
            new(Traffic.Links, kind == 1 ? Way.In : Way.Both, Reset: kind == 2, Peers: [(node + 1) % arena.Nodes.Count])
        );
        TimeSpan took;
        try
        {
            took = Stopwatch.GetElapsedTime(begun) + await ServedAsync(Stopwatch.GetTimestamp());
            await ReportedAsync(true);
            await Task.Delay(ActorCluster.Membership.NodeTimes.Default.StableAfter);
            await AllStayAsync(lives);
            if (meanwhile is not null)
                await meanwhile(node);
            lives = await LivesAsync();
        }
        finally
        {
            await heal();
        }
        await ReportedAsync(false);
        await AllStayAsync(lives);
        return took;

        Task ReportedAsync(bool isSo) =>
            Await.UntilAsync(
                $"{(isSo ? "a" : "no")} broken link is reported",
                Limit,
                async () => await InTheMiddleAsync() is not null == isSo,
                arena.Nodes[node].DescribeAsync
            );
    }

    /// <summary>
    /// An end of the broken link is killed and comes back; of four or more, then the node in the middle.
    /// </summary>
    private async Task RestartsAsync(int end)
    {
        await RestartAsync(end);
        if (arena.Nodes.Count > 3)
            await RestartAsync(
                await InTheMiddleAsync() ?? throw new InvalidOperationException("No broken link is reported.")
            );

        async Task RestartAsync(int node)
        {
            var others = await LivesAsync(except: node);
            await arena.KillAsync(node);
            await AllStayAsync(others, node);
            await arena.StartAsync(node);
            await arena.Nodes[node].ReadyAsync(Limit);
            await SpreadAsync();
            await AllStayAsync(others, node);
        }
    }

    private async Task<int?> InTheMiddleAsync() =>
        (
            from status in (await Task.WhenAll(arena.Nodes.Select(n => n.StatusAsync()))).OfType<JsonElement>()
            from link in status.GetProperty("brokenLinks").EnumerateArray()
            select (int?)
                arena.Nodes.Index().First(n => n.Item.Name == link.GetProperty("relayedThrough").GetString()).Index
        ).FirstOrDefault();

    private async Task AllStayAsync(string lives, int except = -1)
    {
        await ServedAsync(Stopwatch.GetTimestamp());
        if (await LivesAsync(except) is var now && now != lives)
            throw new InvalidOperationException($"Lives have changed from {lives} to {now}.");
    }

    private async Task<TimeSpan> AllKilledAsync()
    {
        await Task.WhenAll(arena.Nodes.Select(n => n.KillAsync()));
        var begun = Stopwatch.GetTimestamp();
        foreach (var (place, node) in arena.Nodes.OrderBy(_ => _random.Next()).Index())
        {
            arena.Clocks.Set(node.Name, TimeSpan.FromHours(place % 3 - 1));
            await node.StartAsync();
        }
        return await ServedAsync(begun);
    }

    private async Task<TimeSpan> StoreAwayAsync()
    {
        var before = await MembershipAsync();
        await arena.Store.StopAsync(immediate: true);
        await Task.Delay(options.Time);
        await arena.Store.StartAsync();
        var took = await ServedAsync(Stopwatch.GetTimestamp());
        await Task.Delay(ActorCluster.Membership.NodeTimes.Default.SilentAfter); // A wrong verdict would have come by then.
        return await MembershipAsync() is var after && after == before
            ? took
            : throw new InvalidOperationException($"Lives or shards have changed from {before} to {after}.");

        async Task<string> MembershipAsync() => $"{await LivesAsync()} {string.Join(' ', await RoomShardsAsync())}";
    }

    private Task<TimeSpan> SwitchoverAsync() => new Switchover(arena.Store, Limit).RunAsync(ServedAsync);

    private async Task<TimeSpan> RollingAsync()
    {
        crowd.ForgetWaits();
        foreach (var index in await ByAgeAsync())
        {
            await arena.StopAsync(index);
            arena.Nodes[index].Release = SampleNode.Assembly;
            await arena.StartAsync(index);
            await arena.Nodes[index].ReadyAsync(Limit);
        }
        await ServedAsync(Stopwatch.GetTimestamp());
        return crowd.Errors.TryPeek(out var error)
            ? throw new InvalidOperationException($"A client saw an error: {error}")
            : crowd.LongestWait;
    }

    private async Task<TimeSpan> ServedAsync(long since) =>
        await crowd.RecoveredAsync(since, Limit)
        ?? throw new InvalidOperationException($"Not served within {Limit.TotalSeconds} s: {crowd.Describe(since)}");

    private Task<TimeSpan> SpreadAsync() =>
        Await.UntilAsync(
            "all nodes are one cluster, and have as many rooms",
            Limit,
            async () =>
                await RoomShardsAsync() is var shards
                && shards.Count == arena.Nodes.Count
                && shards.Max(s => s.Count) - shards.Min(s => s.Count) <= 1,
            arena.Nodes[0].DescribeAsync
        );

    private async Task<List<(string Owner, int Count)>> RoomShardsAsync()
    {
        await StatusAsync("shards"); // A node counts when it is asked, for whoever asks next.
        await Task.Delay(TimeSpan.FromSeconds(0.6));
        return
        [
            .. (await StatusAsync("shards"))
                .Where(s => s.GetProperty("type").GetString() == "room")
                .Select(s => (s.GetProperty("owner").GetString()!, s.GetProperty("count").GetInt32())),
        ];
    }

    private async Task<List<int>> ByAgeAsync() => [.. (await MembersAsync()).Select(m => m.Node)];

    private async Task<string> LivesAsync(int except = -1) =>
        string.Join(' ', (await MembersAsync()).Where(m => m.Node != except));

    private async Task<List<(int Node, long Life)>> MembersAsync()
    {
        await using var admin = await arena.Store.OpenAsync();
        return await Storage
            .StoreSession.On(admin)
            .ReadAsync(
                row => (arena.Nodes.Index().First(n => n.Item.Name == row.GetString(0)).Index, row.GetInt64(1)),
                "SELECT name, place FROM ac_life WHERE state = 'In' ORDER BY place"
            );
    }

    private async Task<List<JsonElement>> StatusAsync(string list) =>
        await arena.Nodes[0].StatusAsync() is { } status ? [.. status.GetProperty(list).EnumerateArray()] : [];
}
