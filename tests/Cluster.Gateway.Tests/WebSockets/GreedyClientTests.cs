using System.Net.WebSockets;
using ActorCluster.Gateway.Tests.Hosts;
using Microsoft.Extensions.Time.Testing;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>One user cannot fill a node's memory, or take all its connections.</summary>
public sealed class GreedyClientTests
{
    private const int Budget = 4 << 20;
    private const string Join = "\"cmd\":\"join\",\"room\":\"r\"";
    private const string History = "\"cmd\":\"history\",\"room\":\"r\",\"after\":0,\"limit\":99";

    [Fact]
    public async Task Clients_that_ask_for_history_and_do_not_read_are_dropped_and_the_others_go_on()
    {
        await using var node = await TestNode.StartAsync(new MemoryHost("node1", new()) { BufferedBytesMax = Budget });
        await using var ada = await FillRoomAsync(node);
        var users = Enumerable.Range(0, 6).Select(number => $"eve{number}").ToList();

        var greedy = await AskForHistoryAsync(node, users);

        int Left() => users.Sum(user => node.Cluster.Connections[("node1", user)]);
        await Eventually.IsAsync("at least half of them are dropped", () => Left() <= 3, () => $"{Left()} are left");
        Assert.True(await ada.Client.SayAsync("r", "still here") > 0);
        Assert.Single(ada.Changes);
        foreach (var client in greedy)
            await client.DisposeAsync();
    }

    [Fact]
    public async Task A_user_who_has_filled_the_buffers_is_refused_and_the_others_are_not()
    {
        await using var node = await TestNode.StartAsync(new MemoryHost("node1", new()) { BufferedBytesMax = Budget });
        await using var ada = await FillRoomAsync(node);

        var greedy = await AskForHistoryAsync(node, [.. Enumerable.Repeat("eve", 6)]);

        await Eventually.IsAsync(
            "eve is dropped",
            () => node.Cluster.Connections[("node1", "eve")] < 6,
            () => "none is"
        );
        await using var next = await RawClient.OpenAsync(node.Url, "eve");
        Told(await next.NextAsync("bye"), "bye", "Full", "Cluster:Limits:BufferedMegabytes");
        await using var other = await RawClient.GreetAsync(node.Url, "ada");
        Assert.Equal("ok", (string?)(await other.AskAsync(1, History))["op"]);
        foreach (var client in greedy)
            await client.DisposeAsync();
    }

    [Fact]
    public async Task A_user_who_holds_more_than_half_loses_what_holds_bytes_and_is_paused_for_a_while()
    {
        var (time, round, dropped) = (new FakeTimeProvider(), new TaskCompletionSource(), new List<string>());
        var budget = new BufferBudget(Budget, _ => round.SetResult(), time);

        foreach (var (user, eighths) in new[] { ("ada", 1), ("eve", 0), ("eve", 2), ("eve", 2), ("eve", 2) })
            budget.NewShare(user, () => dropped.Add(user)).Add(Budget / 8 * eighths);
        await round.Task.WaitAsync(TimeSpan.FromSeconds(30));

        Assert.Equal(["eve", "eve", "eve"], dropped);
        Assert.Equal((true, false), (budget.IsPaused("eve"), budget.IsPaused("ada")));
        time.Advance(BufferBudget.Pause);
        Assert.False(budget.IsPaused("eve"));
    }

    [Fact]
    public async Task Hellos_that_are_not_finished_are_dropped_long_before_their_timeout()
    {
        await using var node = await TestNode.StartAsync(new MemoryHost("node1", new()) { BufferedBytesMax = Budget });
        var sockets = Enumerable.Range(0, 8).Select(_ => new ClientWebSocket()).ToList();
        foreach (var (number, socket) in sockets.Index())
        {
            await socket.ConnectAsync(new Uri($"ws://{node.Url.Authority}/ws?user=eve{number}"), default);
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
        var budget = new BufferBudget(long.MaxValue, _ => { }, TimeProvider.System);
        var shares = Enumerable.Range(0, 50).Select(number => budget.NewShare($"user{number % 7}", () => { })).ToList();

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

    private static async Task<ChatUser> FillRoomAsync(TestNode node)
    {
        var ada = await ChatUser.ConnectAsync("ada", node.Url);
        await ada.Client.JoinAsync("r");
        await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => ada.Client.SayAsync("r", new string('€', 8000))));
        return ada;
    }

    private static async Task<List<RawClient>> AskForHistoryAsync(TestNode node, List<string> users)
    {
        List<RawClient> clients = [];
        foreach (var user in users)
        {
            clients.Add(await RawClient.GreetAsync(node.Url, user));
            await clients[^1].AskAsync(1, Join);
        }

        foreach (var (client, id) in clients.SelectMany(client => Enumerable.Range(2, 100).Select(id => (client, id))))
            await SendOrBreakAsync(client.SendAsync($$"""{"op":"cmd","id":{{id}},{{History}}}"""));
        return clients;
    }

    /// <summary>The server may have dropped the connection already.</summary>
    private static async Task SendOrBreakAsync(Task sending) =>
        Assert.True(
            await Record.ExceptionAsync(() => sending) is null or WebSocketException or OperationCanceledException
        );
}
