using System.Net.WebSockets;
using ActorCluster.Gateway.Tests.Hosts;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>One user cannot fill a node's memory, or take all its connections.</summary>
public sealed class GreedyClientTests
{
    private const int Budget = 4 << 20;

    [Fact]
    public async Task Clients_that_ask_for_history_and_do_not_read_are_dropped_and_the_others_go_on()
    {
        await using var node = await TestNode.StartAsync(new MemoryHost("node1", new()) { BufferedBytesMax = Budget });
        await using var ada = await ChatUser.ConnectAsync("ada", node.Url);
        await ada.Client.JoinAsync("r");
        await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => ada.Client.SayAsync("r", new string('€', 8000))));
        List<RawClient> greedy = [];
        for (var i = 0; i < 6; i++)
        {
            greedy.Add(await RawClient.GreetAsync(node.Url, "eve"));
            await greedy[i].AskAsync(1, "\"cmd\":\"join\",\"room\":\"r\"");
        }

        foreach (var (client, id) in greedy.SelectMany(client => Enumerable.Range(2, 100).Select(id => (client, id))))
            await SendOrBreakAsync(
                client.SendAsync($$"""{"op":"cmd","id":{{id}},"cmd":"history","room":"r","after":0,"limit":99}""")
            );

        await Eventually.IsAsync(
            "at least half of them are dropped",
            () => node.Cluster.Connections[("node1", "eve")] <= 3,
            () => $"{node.Cluster.Connections[("node1", "eve")]} are left"
        );
        Assert.True(await ada.Client.SayAsync("r", "still here") > 0);
        Assert.Single(ada.Changes);
        foreach (var client in greedy)
            await client.DisposeAsync();
    }

    [Fact]
    public async Task Hellos_that_are_not_finished_are_dropped_long_before_their_timeout()
    {
        await using var node = await TestNode.StartAsync(new MemoryHost("node1", new()) { BufferedBytesMax = Budget });
        var sockets = Enumerable.Range(0, 8).Select(_ => new ClientWebSocket()).ToList();
        foreach (var socket in sockets)
        {
            await socket.ConnectAsync(new Uri($"ws://{node.Url.Authority}/ws?user=eve"), default);
            await SendOrBreakAsync(socket.SendAsync(new byte[1_000_000], WebSocketMessageType.Text, false, default));
        }

        var ends = sockets.Select(socket => socket.ReceiveAsync(new byte[1_000], default)).ToList();
        await Task.WhenAny(ends).WaitAsync(GatewayLimits.HelloTimeout / 2);

        await using var ada = await RawClient.GreetAsync(node.Url, "ada");
        Assert.NotEmpty(ada.Token);
        sockets.ForEach(socket => socket.Dispose());
    }

    [Fact]
    public async Task A_user_at_the_limit_is_told_so_and_can_connect_once_a_connection_has_ended()
    {
        await using var node = await TestNode.StartAsync(new MemoryHost("node1", new()) { UserConnections = 2 });
        await using var silent = await RawClient.GreetAsync(node.Url, "eve");
        var second = await RawClient.GreetAsync(node.Url, "eve");

        await using var third = await RawClient.OpenAsync(node.Url, "eve");
        Told(await third.NextAsync("bye"), "bye", "Full", "Cluster:Limits:UserConnections");
        await using var other = await RawClient.GreetAsync(node.Url, "ada");

        await second.DisposeAsync();
        for (var op = "bye"; op != "welcome"; )
        {
            await using var next = await RawClient.OpenAsync(node.Url, "eve");
            await next.SendAsync("""{"op":"hello","v":1}""");
            op = (string?)(await next.NextAsync())?["op"];
        }
    }

    [Fact]
    public void The_budget_is_back_at_zero_after_any_use_of_its_shares()
    {
        var budget = new BufferBudget(long.MaxValue, () => [], _ => { });
        var shares = Enumerable.Range(0, 50).Select(_ => new BufferShare(budget, () => { })).ToList();

        Parallel.For(0, 20_000, step =>
        {
            var (share, bytes) = (shares[step % 50], step * 7 % 100_000);
            share.Add(bytes);
            if (step % 997 == 0)
                share.Release();
            share.Add(-bytes);
        });

        Assert.Equal(0, budget.Bytes);
    }

    /// <summary>The server may have dropped the connection already.</summary>
    private static async Task SendOrBreakAsync(Task sending) =>
        Assert.True(
            await Record.ExceptionAsync(() => sending) is null or WebSocketException or OperationCanceledException
        );
}
