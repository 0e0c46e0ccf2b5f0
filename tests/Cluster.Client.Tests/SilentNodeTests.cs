namespace ActorCluster.Client.Tests;

/// <summary>A node whose connection stands, but which does not answer.</summary>
[Trait(Needs.Name, Needs.Time)]
public class SilentNodeTests
{
    [Fact]
    public async Task A_node_that_answers_neither_a_command_nor_a_ping_is_left_for_the_next()
    {
        await using var a = await SocketServer.StartAsync("a");
        await using var b = await SocketServer.StartAsync("b");
        await using var client = new ClusterClient(
            new()
            {
                Hosts = [a.Address, b.Address],
                Time = new FastTime(),
                ConnectTimeout = Limit,
            }
        );
        var lost = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        client.ConnectionChanged += change =>
        {
            if (change is ConnectionChange.Lost(var reason))
                lost.TrySetResult(reason);
        };
        var first = await client.ConnectToAsync(a, b);
        var saying = client.SayAsync("raku", "hi", Cancel);
        Assert.Equal("say", (string?)(await first.ReadAsync())["cmd"]);
        Assert.Equal("ping", (string?)(await first.ReadAsync())["cmd"]);
        var second = await b.AcceptedAsync().AsTask().WaitAsync(Limit, Cancel);
        await second.WelcomeAsync(a, b);
        Assert.Equal(1, (int)(await second.ReadAsync())["id"]!);
        await second.SendAsync("""{"op":"ok","id":1,"seq":4}""");
        Assert.Equal((4, "The node answers neither commands nor a ping."), (await saying, await lost.Task));
        first.Drop();
    }

    [Fact]
    public async Task Answers_that_lie_unread_while_a_handler_runs_are_no_silence()
    {
        await using var a = await SocketServer.StartAsync("a");
        var time = new FastTime();
        await using var client = new ClusterClient(
            new()
            {
                Hosts = [a.Address],
                Time = time,
                ConnectTimeout = Limit,
            }
        );
        client.Typing += _ => time.Await(seconds: 20);
        var server = await client.ConnectToAsync(a);
        var saying = client.SayAsync("raku", "hi", Cancel);
        await server.ReadAsync();
        await server.SendAsync("""{"op":"typing","room":"raku","user":"bob"}""");
        await server.SendAsync("""{"op":"ok","id":1,"seq":4}""");
        Assert.Equal((4, 0), (await saying.WaitAsync(Limit, Cancel), client.FailOvers));
    }

    [Fact]
    public async Task Without_a_keep_alive_timeout_an_idle_node_is_pinged_and_left_once_it_stays_silent()
    {
        await using var a = await SocketServer.StartAsync("a");
        var limit = TimeSpan.FromSeconds(2);
        await using var client = new ClusterClient(
            new()
            {
                Hosts = [a.Address],
                WatchesSilence = true,
                SilenceLimit = limit,
            }
        );
        var lost = new TaskCompletionSource<string>(TaskCreationOptions.RunContinuationsAsynchronously);
        client.ConnectionChanged += change =>
        {
            if (change is ConnectionChange.Lost(var reason))
                lost.TrySetResult(reason);
        };
        var server = await client.ConnectToAsync(a);
        Assert.Equal("ping", (string?)(await server.ReadAsync())["cmd"]);
        await server.SendAsync("""{"op":"ok","id":1}""");
        Assert.Equal("ping", (string?)(await server.ReadAsync())["cmd"]);
        Assert.Contains("SilenceLimit", await lost.Task.WaitAsync(Limit, Cancel));
    }

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private static CancellationToken Cancel => TestContext.Current.CancellationToken;
}
