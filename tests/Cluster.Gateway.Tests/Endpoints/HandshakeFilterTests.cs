namespace ActorCluster.Gateway.Tests;

public sealed class HandshakeFilterTests
{
    [Fact]
    public async Task A_node_that_does_not_serve_sends_a_client_on_even_if_it_could_not_check_the_sign_in()
    {
        await using var node = await TestNode.StartAsync();
        node.Host.Readiness = new(false, "joining");

        await using var client = await RawClient.OpenAsync(node.Url, "unchecked");

        Assert.Equal("NotServing", (string?)(await client.NextAsync("bye"))["code"]);
    }
}
