using ActorCluster.Commands;

namespace ActorCluster.Tests.Hosting;

public sealed class ListenUrlTests
{
    [Theory]
    [InlineData("http://10.0.0.1:8080/;https://10.0.0.1:8443", "10.0.0.1", "http://10.0.0.1:8080")]
    [InlineData("http://+:8080", "app1", "http://app1:8080")]
    [InlineData("https://[::]:8443", "10.0.0.2", "https://10.0.0.2:8443")]
    [InlineData("http://localhost:8080", "127.0.0.1", "http://localhost:8080")]
    [InlineData("http://localhost:5000", "10.0.0.1", "")]
    [InlineData("http://*:8080", null, "")]
    [InlineData("http://127.0.0.1:0", "127.0.0.1", "")]
    [InlineData("http://unix:/run/app.sock", "127.0.0.1", "")]
    [InlineData(null, "127.0.0.1", "")]
    public void Only_an_address_that_other_nodes_clients_can_reach_is_taken(string? urls, string? link, string url) =>
        Assert.Equal(url, ListenUrl.Derive(urls, link));
}
