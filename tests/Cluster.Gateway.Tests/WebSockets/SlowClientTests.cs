namespace ActorCluster.Gateway.Tests;

/// <summary>What time alone does to a connection.</summary>
public class SlowClientTests
{
    [Fact]
    public async Task A_client_that_takes_nothing_for_thirty_seconds_is_cut_off_and_the_others_go_on()
    {
        await using var node = await TestNode.StartAsync();
        await using var slow = await RawClient.GreetAsync(node.Url, "slow");
        await slow.AskAsync(1, "\"cmd\":\"join\",\"room\":\"r\"");
        await using var ada = await ChatUser.ConnectAsync("ada", node.Url);
        await ada.Client.JoinAsync("r");
        var text = new string('€', 8000); // 14 MB in all, more than the sockets hold.
        await Task.WhenAll(Enumerable.Range(0, 600).Select(_ => ada.Client.SayAsync("r", text)));
        await ada.UntilSeenAsync("r", 602);
        await Eventually.IsAsync(
            "the slow client's connection has ended",
            () =>
            {
                node.Host.Time.Advance(TimeSpan.FromSeconds(10)); // At each look, since a frame may still be under way.
                return node.Cluster.Connections[("node1", "slow")] == 0;
            },
            () => "it goes on"
        );
        Assert.Equal(603, await ada.Client.SayAsync("r", "still here"));
        Assert.Single(ada.Changes);
    }

    [Fact]
    public async Task A_client_that_stays_is_given_a_new_token_in_time()
    {
        await using var node = await TestNode.StartAsync();
        await using var client = await RawClient.GreetAsync(node.Url, "ada");
        node.Host.Time.Advance(GatewayLimits.TokenRefreshInterval);
        var token = (string)(await client.NextAsync("token"))["token"]!;
        Assert.NotEqual(client.Token, token);
        await using var again = await RawClient.GreetAsync(
            node.Url,
            "ada",
            $$"""{"op":"hello","v":1,"token":"{{token}}"}"""
        );
        Assert.Equal((string?)client.Welcome!["client"], (string?)again.Welcome!["client"]);
    }
}
