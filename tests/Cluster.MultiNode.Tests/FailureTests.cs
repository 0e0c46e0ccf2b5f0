using ActorCluster.MultiNode.Tests.Nodes;

namespace ActorCluster.MultiNode.Tests;

/// <summary>
/// Nodes that are killed, paused and stopped while users talk: nothing that was acknowledged is lost, and the talk goes
/// on in time.
/// </summary>
[Collection(nameof(NodeProcesses))]
public sealed class FailureTests(ITestOutputHelper output)
{
    [Fact]
    [Trait(Duration.Name, Duration.Long)]
    [Trait(Needs.Name, Needs.Time)]
    public async Task Two_of_three_killed_leave_one_that_serves_all_and_all_killed_serve_again_whatever_the_order_of_their_return()
    {
        await using var cluster = new SampleCluster(3);
        await cluster.StartAsync();
        await using var talk = await Talk.BeginAsync(cluster, 6);
        await talk.GoesOnAsync("before the kill", TimeSpan.FromSeconds(10), 20);
        output.WriteLine($"before: {talk.TakeLongestWait()}");

        await Task.WhenAll(cluster[0].KillAsync(), cluster[1].KillAsync());
        var served = await talk.GoesOnAsync("after two of three were killed", TimeSpan.FromSeconds(8), 5);
        output.WriteLine($"all users served after {served.TotalMilliseconds:0} ms, {talk.TakeLongestWait()}");
        Assert.Equal("node3", await cluster[2].MembersUpAsync());

        await cluster[2].KillAsync();
        foreach (var index in new[] { 1, 2, 0 })
            await cluster[index].StartAsync();
        // From the start of the first process, the start of the runtime included.
        var first = await Task.WhenAny(cluster.Nodes.Select(n => n.ReadyAsync(TimeSpan.FromSeconds(20))));
        output.WriteLine($"first node ready after {(await first).TotalMilliseconds:0} ms");
        served = await talk.GoesOnAsync("after all nodes were killed", TimeSpan.FromSeconds(15), 5);
        output.WriteLine($"all users served after another {served.TotalMilliseconds:0} ms, {talk.TakeLongestWait()}");
        foreach (var node in cluster.Nodes)
            await node.ReadyAsync(TimeSpan.FromSeconds(20));

        await talk.EndAsync();
        Assert.Equal("", await cluster.StopAsync());
        Assert.Equal("", talk.Judge(cluster.Store));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Time)]
    [Trait(Duration.Name, Duration.Long)]
    public async Task One_frozen_and_another_killed_leave_one_that_serves_all_and_the_frozen_one_begins_anew_in_its_process()
    {
        await using var cluster = new SampleCluster(3);
        await cluster.StartAsync();
        await using var talk = await Talk.BeginAsync(cluster, 6);
        await talk.GoesOnAsync("before the pause", TimeSpan.FromSeconds(10), 20);
        var (before, held) = (await cluster[0].IncarnationAsync(), cluster[0].Holdings());

        await cluster.PauseAsync(cluster[0]);
        await cluster[1].KillAsync();
        var served = await talk.GoesOnAsync(
            "after the oldest was frozen and another one killed",
            TimeSpan.FromSeconds(12),
            5,
            except: cluster[0]
        );
        output.WriteLine($"all users served after {served.TotalMilliseconds:0} ms, {talk.TakeLongestWait()}");
        Assert.Equal("node3", await cluster[2].MembersUpAsync());

        cluster[0].Resume();
        await Await.UntilAsync(
            "node1 is a new life",
            TimeSpan.FromSeconds(20),
            async () => await cluster[0].IncarnationAsync() > before && await cluster[0].IsReadyAsync(),
            cluster[0].DescribeAsync
        );
        await talk.GoesOnAsync("after the pause", TimeSpan.FromSeconds(15), 5);
        Assert.False(cluster[0].Process.HasExited);
        // A life that ended holds nothing: neither threads nor files pile up.
        await Await.UntilAsync(
            $"node1 holds about what it held before ({held})",
            TimeSpan.FromSeconds(30),
            () =>
                Task.FromResult(
                    cluster[0].Holdings() is var now && now.Threads <= held.Threads + 12 && now.Files <= held.Files + 12
                ),
            () => Task.FromResult(cluster[0].Holdings().ToString())
        );

        await talk.EndAsync();
        cluster.Nodes.RemoveAt(1);
        Assert.Equal("", await cluster.StopAsync());
        Assert.Equal("", talk.Judge(cluster.Store));
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_node_that_is_frozen_again_before_its_controller_could_stop_keeps_its_process()
    {
        await using var cluster = new SampleCluster(1);
        await cluster.StartAsync();
        var node = cluster[0];
        await BeginsTermAsync(1);

        foreach (var seconds in (double[])[3.5, 1.1, 1.1, 1.1])
        {
            await node.PauseAsync();
            await Task.Delay(TimeSpan.FromSeconds(seconds));
            node.Resume();
            Thread.Sleep(1);
        }

        await BeginsTermAsync(2);

        Task BeginsTermAsync(int term) =>
            Await.UntilAsync(
                $"term {term} begins",
                TimeSpan.FromSeconds(30),
                () =>
                    Task.FromResult(
                        node.Lines.Any(line =>
                            line.Contains($"node-controller begins term {term}", StringComparison.Ordinal)
                        )
                    ),
                node.DescribeAsync
            );
    }

    [Fact]
    [Trait(Needs.Name, Needs.Linux)]
    public async Task A_node_frozen_in_the_middle_of_a_write_stops_the_others_only_until_it_is_killed()
    {
        await using var cluster = new SampleCluster(2);
        await cluster.StartAsync();
        await using var talk = await Talk.BeginAsync(cluster, 6);
        await talk.GoesOnAsync("before the pause", TimeSpan.FromSeconds(10), 20);

        await cluster.PauseAsync(cluster[0], inWrite: true);
        await using (var user = await RawClient.ConnectAsync(cluster[1], "user1"))
        {
            var refusal = await user.CommandAsync("say", "all", "while nobody can write", orRefusal: true);
            Assert.Equal(
                ("err", true),
                (refusal.GetProperty("op").GetString(), refusal.GetProperty("retry").GetBoolean())
            );
        }
        await cluster[0].KillAsync();
        var served = await talk.GoesOnAsync(
            "after the kill of the node that stood in a write",
            TimeSpan.FromSeconds(15),
            5
        );
        output.WriteLine($"all users served {served.TotalMilliseconds:0} ms after the kill, {talk.TakeLongestWait()}");

        await talk.EndAsync();
        Assert.Equal(0, await cluster[1].StopAsync());
        Assert.Equal("", talk.Judge(cluster.Store));
    }
}
