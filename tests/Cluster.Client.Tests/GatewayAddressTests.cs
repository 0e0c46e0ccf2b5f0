namespace ActorCluster.Client.Tests;

public class GatewayAddressTests
{
    [Theory]
    [InlineData("http://a:1", "/ws", null, "http://a:1", "ws://a:1/ws")]
    [InlineData(
        "https://a/app/?tenant=7",
        "/chat/",
        "a b",
        "https://a/app/?tenant=7",
        "wss://a/app/chat?tenant=7&user=a%20b"
    )]
    [InlineData("http://a?tenant=7&user=old", "/chat", "ann", "http://named", "ws://named/chat?tenant=7&user=ann")]
    [InlineData("http://a?tenant=7", "/", null, "http://named?own=1", "ws://named/?own=1")]
    public void A_socket_has_the_path_and_the_given_query(
        string given,
        string path,
        string? user,
        string host,
        string expected
    ) =>
        Assert.Equal(
            expected,
            GatewayAddress
                .ForSocket(
                    new(host),
                    new()
                    {
                        Hosts = [new(given)],
                        Path = path,
                        User = user,
                    }
                )
                .AbsoluteUri
        );

    [Theory]
    [InlineData("")]
    [InlineData("chat")]
    [InlineData("/chat?x=1")]
    public void A_path_starts_with_a_slash_and_has_no_query(string path) =>
        Assert.Throws<ArgumentException>(() => new ClusterClient(new() { Hosts = [new("http://a")], Path = path }));

    [Fact]
    public async Task A_gateway_at_another_path_is_reached()
    {
        await using var a = await SocketServer.StartAsync("a", "/chat");
        await using var client = new ClusterClient(new() { Hosts = [new(a.Address, "?user=ann")], Path = "/chat" });
        Assert.Equal("ann", (await client.ConnectToAsync(a)).User);
    }
}
