using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;

namespace ActorCluster.Gateway.Tests.WebSockets;

public sealed class KeepAliveTests
{
    [Fact]
    public void A_silent_client_is_pinged_within_14_s_and_given_up_within_45_s()
    {
        var watch = new SilenceWatch();
        watch.Tick(hasReceived: true);

        var steps = Enumerable
            .Range(1, 400)
            .Select(tick => (((tick + 1) * SilenceWatch.TickEvery).TotalSeconds, Step: watch.Tick(hasReceived: false)))
            .Where(tick => tick.Step != SilenceStep.None);

        Assert.Equal([(14, SilenceStep.Ping), (45, SilenceStep.Abort)], steps);
    }

    [Fact]
    public async Task A_client_that_answers_no_ping_is_disconnected()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var node = await TestNode.StartAsync();
        using var client = new TcpClient();
        await client.ConnectAsync(node.Url.Host, node.Url.Port, cancel);
        var stream = client.GetStream();
        var request =
            "GET /ws?user=ann HTTP/1.1\r\nHost: localhost\r\nConnection: Upgrade\r\nUpgrade: websocket\r\n"
            + "Sec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n\r\n";
        await stream.WriteAsync(Encoding.ASCII.GetBytes(request), cancel);
        using var reader = new StreamReader(stream, Encoding.Latin1);
        while (await reader.ReadLineAsync(cancel) is { Length: > 0 })
        {
            // Skip the response's headers.
        }

        var hello = """{"op":"hello","v":1}"""u8.ToArray();
        await stream.WriteAsync((byte[])[0x81, (byte)(0x80 + hello.Length), 0, 0, 0, 0, .. hello], cancel);
        var received = new char[4_096];
        Assert.Contains("welcome", new string(received, 0, await reader.ReadAsync(received, cancel)));

        Tick(node, SilenceWatch.PingAtTick + 2);
        Assert.Equal("\x89\0", new string(received, 0, await reader.ReadAsync(received, cancel)));
        Assert.Equal(1, node.Gateway.SessionCount);
        Tick(node, SilenceWatch.AbortAtTick);

        await Eventually.IsAsync("the session has ended", () => node.Gateway.SessionCount == 0, () => "it is open");
    }

    [Fact]
    public async Task A_client_that_has_checked_its_link_gets_a_frame_with_each_ping_and_its_pongs_keep_it()
    {
        await using var node = await TestNode.StartAsync();
        await using var client = await RawClient.GreetAsync(node.Url, "ann");
        await client.AskAsync(1, "\"cmd\":\"ping\"");

        for (var round = 0; round < 5; round++)
        {
            var frame = client.NextAsync("spread");
            while (await Task.WhenAny(frame, Task.Delay(5, TestContext.Current.CancellationToken)) != frame)
                Tick(node, 1);
            await frame;
        }

        Assert.Equal("ok", (string?)(await client.AskAsync(2, "\"cmd\":\"ping\""))["op"]);
    }

    [Fact]
    public async Task The_sockets_of_the_application_keep_their_empty_binary_messages()
    {
        var cancel = TestContext.Current.CancellationToken;
        await using var node = await TestNode.StartAsync();
        using var client = new ClientWebSocket();
        await client.ConnectAsync(new Uri($"ws://{node.Url.Authority}/own"), cancel);

        var received = await client.ReceiveAsync(new byte[1].AsMemory(), cancel);

        Assert.Equal((WebSocketMessageType.Binary, 0), (received.MessageType, received.Count));
    }

    private static void Tick(TestNode node, int times)
    {
        for (var tick = 0; tick < times * GatewayLimits.TicksPerCheck; tick++)
            node.Gateway.Tick();
    }
}
