using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR.Tests;

public sealed class DirectoryTests
{
    [Fact]
    public async Task Every_node_lists_the_same_and_is_exact_again_after_a_loss()
    {
        var net = await MemoryNet.StartAsync();
        await net[0].ConnectAsync("a", "ann", groups: "red");
        await net[1].ConnectAsync("b", "ann", groups: "red");
        await net[1].ConnectAsync("c", groups: "red");
        await net[2].ConnectAsync("d", "bob", groups: "red");
        await net[2].ConnectAsync("e", "eve", groups: "blue");

        for (var node = 0; node < 3; node++)
        {
            Assert.Equal("a b c d; 4; ann bob; 2", await DescribeAsync(net[node].Directory, "red"));
            Assert.Equal("a b c d e; 5; ann bob eve; 3", await DescribeAsync(net[node].Directory, group: null));
            Assert.True(await net[node].Directory.IsOnlineAsync("eve"));
        }
        Assert.Equal(0, await net[0].Get<IHubDirectory<OtherHub>>().CountConnectionsAsync());

        net.Remove(net[2]);

        Assert.Equal("a b c; 3; ann; 1", await DescribeAsync(net[0].Directory, group: null));
        Assert.Equal("; 0; ; 0", await DescribeAsync(net[1].Directory, "blue"));
        Assert.False(await net[1].Directory.IsOnlineAsync("eve"));
    }

    [Theory]
    [InlineData("red", "+a +b -b +c -c -a")]
    [InlineData(null, "+a +b +c -c -a -b")]
    public async Task A_watch_begins_with_who_is_there_and_misses_no_join_or_leave(string? group, string expected)
    {
        var net = await MemoryNet.StartAsync();
        var ann = await net[0].ConnectAsync("a", groups: "red");
        using var limit = new CancellationTokenSource(FakeClient.Patience);
        await using var changes = net[0].Directory.WatchAsync(group, limit.Token).GetAsyncEnumerator();
        List<string> seen = [await NextAsync()];

        await net[1].ConnectAsync("b", groups: ["red", "red", "blue"]);
        await net[0].Hub.RemoveFromGroupAsync("b", "red");
        await net[2].ConnectAsync("c", groups: "red");
        net.Remove(net[2]);
        await ann.DisconnectAsync();
        await net[0].Directory.CloseConnectionAsync("b");

        while (seen.Count < 6)
            seen.Add(await NextAsync());
        Assert.Equal(expected, string.Join(' ', seen));

        async Task<string> NextAsync() =>
            await changes.MoveNextAsync()
                ? $"{(changes.Current.HasJoined ? '+' : '-')}{changes.Current.Client.ConnectionId}"
                : "end";
    }

    [Fact]
    public async Task A_watcher_that_falls_behind_is_told()
    {
        var net = await MemoryNet.StartAsync(nodes: 1);
        await net[0].ConnectAsync("a", groups: "red");
        await using var changes = net[0].Directory.WatchAsync("red").GetAsyncEnumerator();
        await changes.MoveNextAsync();

        for (var i = 0; i <= Watchers.BacklogMax / 2; i++)
        {
            await net[0].Hub.RemoveFromGroupAsync("a", "red");
            await net[0].Hub.AddToGroupAsync("a", "red");
        }

        for (var i = 0; i < Watchers.BacklogMax; i++)
            Assert.True(await changes.MoveNextAsync());
        await Assert.ThrowsAsync<IOException>(() => changes.MoveNextAsync().AsTask());
    }

    [Fact]
    public async Task A_user_is_closed_on_all_nodes_after_the_last_message()
    {
        var net = await MemoryNet.StartAsync();
        FakeClient[] ann =
        [
            await net[0].ConnectAsync("a", "ann"),
            await net[1].ConnectAsync("b", "ann", "messagepack"),
        ];
        await net[1].ConnectAsync("c", "bob");

        await net[0].Hub.SendUserAsync("ann", "End", []);
        await net[0].Directory.CloseUserAsync("ann", "Banned.");

        Assert.Equal(["bob"], await net[2].Directory.UsersAsync());
        foreach (var client in ann)
        {
            Assert.Empty(await client.ReadAsync());
            var close = Assert.IsType<CloseMessage>(await client.NextAsync());
            Assert.Equal(("Banned.", false), (close.Error, close.AllowReconnect));
            await Eventually.IsAsync(
                "it is aborted",
                () => client.Connection.ConnectionAborted.IsCancellationRequested,
                () => "open"
            );
        }
    }

    [Fact]
    public async Task A_hub_finds_its_own_ended_connection_gone_while_other_callbacks_of_the_abort_still_run()
    {
        var node = (await MemoryNet.StartAsync())[0];
        var eve = new FakeClient("e", "eve", new JsonHubProtocol(), node.Hub);
        await node.Hub.OnConnectedAsync(eve.Connection);
        var (aborting, asked) = (
            new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously),
            new TaskCompletionSource()
        );
        eve.Connection.ConnectionAborted.Register(() =>
        {
            aborting.SetResult();
            asked.Task.Wait();
        });
        Assert.True(await node.Directory.IsOnlineAsync("eve"));

        eve.Connection.Abort();
        await aborting.Task;
        var isOnline = await node.Directory.IsOnlineAsync("eve");
        asked.SetResult();

        Assert.False(isOnline);
    }

    private static async Task<string> DescribeAsync(IHubDirectory<TestHub> directory, string? group) =>
        string.Join(
            "; ",
            string.Join(' ', (await directory.ConnectionsAsync(group)).Select(client => client.ConnectionId).Order()),
            await directory.CountConnectionsAsync(group),
            string.Join(' ', await directory.UsersAsync(group)),
            await directory.CountUsersAsync(group)
        );
}
