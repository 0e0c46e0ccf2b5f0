using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR.Tests;

public sealed class FailureTests
{
    private static readonly string s_large = new('x', 50_000);

    [Fact]
    public async Task A_client_that_connects_during_a_partition_gets_what_the_other_side_sends_it()
    {
        var net = await MemoryNet.StartAsync();
        net.Cut(net[2]);

        var connecting = net[2].ConnectAsync("a", "ann", groups: "red");
        Assert.False(connecting.IsCompleted);
        await net.PassAsync(Link.Lease);
        var ann = await connecting.WaitAsync(FakeClient.Patience);
        await net[0].Hub.SendGroupAsync("red", "Said", ["group"]);
        await net[0].Hub.AddToGroupAsync("a", "blue");
        await net[0].Hub.SendGroupAsync("blue", "Said", ["added from afar"]);
        await net[0].Hub.SendConnectionAsync("a", "End", []);
        await net.PassAsync(TimeSpan.FromMinutes(10));
        await net.HealAsync();

        Assert.Equal(["group", "added from afar"], await ann.ReadAsync());
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_node_that_is_unreachable_for_long_has_a_bounded_backlog_and_tells_its_clients_afterwards(
        bool isCutBothWays
    )
    {
        var net = await MemoryNet.StartAsync(options: Small);
        var (ann, bob) = (await net[0].ConnectAsync("a", "ann", groups: "red"), await net[2].ConnectAsync("b", "bob"));
        if (isCutBothWays)
            net.Cut(net[2]);
        else
            net.CutOneWay(net[0], net[2]);
        await net.PassAsync(TimeSpan.FromMinutes(5));

        for (var i = 0; i < 100; i++)
        {
            await net[0].Hub.SendUserAsync("bob", "Said", [s_large]).WaitAsync(FakeClient.Patience);
            Assert.InRange(net[0].Backplane.Mesh.Find(net[2].Uid)!.Link.Backlog, 0, 1_200_000);
        }
        await net.HealAsync();

        var close = Assert.IsType<CloseMessage>(await bob.NextAsync());
        Assert.Equal(("Messages from another server were lost.", true), (close.Error, close.AllowReconnect));
        await net.SettleAsync();
        for (var node = 0; node < 3; node++)
            Assert.Equal(["ann"], await net[node].Directory.UsersAsync());
        await net[2].Hub.SendGroupAsync("red", "End", []);
        Assert.Empty(await ann.ReadAsync());
    }

    [Fact]
    public async Task A_sender_waits_for_a_node_that_is_behind_and_fails_if_it_does_not_wait()
    {
        var net = await MemoryNet.StartAsync(nodes: 2, options =>
            (options.MaxMessageBytes, options.MaxNodeBacklogBytes) = (100_000, 3_000_000)
        );
        var ann = await net[1].ConnectAsync("a");
        net.Cut(net[1]);

        var sends = Enumerable.Range(0, 40).Select(_ => net[0].Hub.SendAllAsync("Said", [s_large])).ToList();

        Assert.Equal(
            [TaskStatus.RanToCompletion, TaskStatus.WaitingForActivation, TaskStatus.Faulted],
            sends.Select(send => send.Status).Distinct()
        );
        Assert.Contains("not sent to any client", (await Assert.ThrowsAsync<IOException>(() => sends[^1])).Message);
        await net.HealAsync();
        await net[0].Hub.SendAllAsync("End", []);
        Assert.Equal(sends.Count(send => !send.IsFaulted), (await ann.ReadAsync()).Count);
    }

    [Fact]
    public async Task A_client_that_does_not_read_is_closed_and_holds_up_nobody()
    {
        var net = await MemoryNet.StartAsync(options: Small);
        var (ann, deaf) = (
            await net[1].ConnectAsync("a", groups: "red"),
            await net[1].ConnectAsync("d", groups: "red")
        );

        for (var i = 0; i < 40; i++)
        {
            await net[i % 2].Hub.SendGroupAsync("red", "Said", [s_large]).WaitAsync(FakeClient.Patience);
            Assert.IsType<InvocationMessage>(await ann.NextAsync());
        }

        await Eventually.IsAsync(
            "it is aborted",
            () => deaf.Connection.ConnectionAborted.IsCancellationRequested,
            () => "open"
        );
        Assert.Equal([new HubClient("a", null)], await net[2].Directory.ConnectionsAsync("red"));
    }

    [Fact]
    public async Task Awaited_sends_wait_for_a_node_that_is_behind_however_small_its_backlog_may_be()
    {
        var net = await MemoryNet.StartAsync(nodes: 2, Small);
        var ann = await net[1].ConnectAsync("a");
        net.HasNoTimeouts = true;
        var reading = ann.ReadAsync();
        net.CutOneWay(net[1], net[0]);

        var (sent, last) = (0, Task.CompletedTask);
        for (; last.IsCompletedSuccessfully; sent++)
            last = net[0].Hub.SendAllAsync("Said", [s_large]);
        await net.HealAsync();
        await last.WaitAsync(FakeClient.Patience);
        await net[0].Hub.SendAllAsync("End", []);

        Assert.Equal(sent, (await reading).Count);
    }

    [Fact]
    public async Task A_loop_of_broadcasts_goes_at_the_pace_of_a_client_that_reads()
    {
        var net = await MemoryNet.StartAsync(options: Small);
        var ann = await net[0].ConnectAsync("a");
        net.HasNoTimeouts = true;
        var backlog = net[0].Backplane.Local.Table.All.Single().Queue!;

        var sending = Task.Run(async () =>
        {
            for (var i = 0; i < 200; i++)
                await net[0].Hub.SendAllAsync("Said", [s_large]);
            await net[0].Hub.SendAllAsync("End", []);
        });
        SpinWait.SpinUntil(() => backlog.Backlog > 0 || sending.IsCompleted);

        Assert.Equal(200, (await ann.ReadAsync()).Count);
    }

    [Fact]
    public async Task A_broadcaster_that_a_hub_method_started_is_not_held_up_by_the_client_of_that_method()
    {
        var net = await MemoryNet.StartAsync(nodes: 1, Small);
        var ann = await net[0].ConnectAsync("a");
        var deaf = new FakeClient("d", null, ann.Connection.Protocol, net[0].Hub);
        await net[0].Hub.OnConnectedAsync(deaf.Connection); // From here on, this flow is that connection's.

        for (var i = 0; i < 15; i++)
        {
            await net[0].Hub.SendAllAsync("Said", [s_large]).WaitAsync(TimeSpan.FromSeconds(10));
            await ann.NextAsync();
        }
    }

    [Fact]
    public async Task A_client_gets_what_was_sent_before_the_application_aborts_it()
    {
        var net = await MemoryNet.StartAsync(nodes: 1);

        for (var i = 0; i < 100; i++)
        {
            var ann = await net[0].ConnectAsync($"a{i}", "ann");
            await net[0].Hub.SendUserAsync("ann", "End", []);
            ann.Connection.Abort();
            Assert.Empty(await ann.ReadAsync());
        }
    }

    [Fact]
    public async Task Nodes_that_served_without_knowing_of_each_other_tell_their_clients()
    {
        var net = await MemoryNet.StartAsync(nodes: 1);
        net.Create().Backplane.Readiness.Open();
        FakeClient[] clients = [await net[0].ConnectAsync("a"), await net[1].ConnectAsync("b")];

        net.Link(net[0], net[1]);
        net.Link(net[1], net[0]);
        await net.SettleAsync();

        foreach (var client in clients)
            Assert.True(Assert.IsType<CloseMessage>(await client.NextAsync()).AllowReconnect);
    }

    [Fact]
    public async Task A_message_above_the_limit_goes_to_nobody_except_to_one_client_of_the_same_node()
    {
        var net = await MemoryNet.StartAsync(options: Small);
        var ann = await net[0].ConnectAsync("a");
        var huge = new string('x', 2_000_000);

        Assert.Contains(
            "MaxMessageBytes",
            (await Assert.ThrowsAsync<ArgumentException>(() => net[0].Hub.SendAllAsync("Said", [huge]))).Message
        );
        await Assert.ThrowsAsync<ArgumentException>(() => net[1].Hub.SendConnectionAsync("a", "Said", [huge]));
        var reading = ann.ReadAsync();
        await net[0].Hub.SendConnectionAsync("a", "Said", [huge]);
        await net[0].Hub.SendConnectionAsync("a", "End", []);

        Assert.Equal([huge], await reading);
    }

    [Fact]
    public async Task A_client_whose_protocol_the_sender_lacks_is_told_and_the_others_are_served()
    {
        var net = await MemoryNet.StartAsync(nodes: 1);
        var (ann, bob) = (await net[0].ConnectAsync("a"), await net[0].ConnectAsync("b", protocol: "messagepack"));
        var older = await net.AddAsync(hasMessagePack: false);

        var failure = await Assert.ThrowsAsync<IOException>(() =>
            older.Hub.InvokeConnectionAsync<int>("b", "Ask", [], default)
        );
        await older.Hub.SendAllAsync("End", []);

        Assert.Contains("'messagepack'", failure.Message);
        Assert.Empty(await ann.ReadAsync());
        Assert.Contains("'messagepack'", Assert.IsType<CloseMessage>(await bob.NextAsync()).Error);
    }

    [Fact]
    public async Task A_call_before_the_join_waits_for_it_and_says_why_if_it_never_comes()
    {
        var net = new MemoryNet { Options = options => options.Timeout = TimeSpan.FromSeconds(1) };
        var node = net.Create();

        var failure = await Assert.ThrowsAsync<InvalidOperationException>(() => node.Hub.SendAllAsync("End", []));
        var connecting = node.ConnectAsync("a");
        node.Backplane.Readiness.Open();

        await connecting;
        Assert.Contains("not ready after 1 s: its actor system has not started", failure.Message);
        Assert.Equal(1, await node.Directory.CountConnectionsAsync());
    }

    [Fact]
    public async Task A_node_that_is_out_of_the_cluster_sends_its_clients_elsewhere_and_takes_no_call()
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a");
        await using var changes = net[0].Directory.WatchAsync("red").GetAsyncEnumerator();
        var watching = changes.MoveNextAsync().AsTask();

        net[0].Backplane.Stop();

        Assert.True(Assert.IsType<CloseMessage>(await ann.NextAsync()).AllowReconnect);
        await Assert.ThrowsAsync<IOException>(() => watching);
        await Assert.ThrowsAsync<InvalidOperationException>(() => net[0].Hub.SendAllAsync("End", []));
        await Assert.ThrowsAsync<InvalidOperationException>(() => net[0].ConnectAsync("b"));
    }

    private static void Small(ClusterBackplaneOptions options) =>
        options.MaxMessageBytes = options.MaxClientBacklogBytes = options.MaxNodeBacklogBytes = 1_000_000;
}
