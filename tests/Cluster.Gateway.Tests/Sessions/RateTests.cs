using ActorCluster.Commands;
using ActorCluster.Gateway.Tests.Hosts;
using static ActorCluster.Gateway.Tests.Frames;

namespace ActorCluster.Gateway.Tests;

/// <summary>Whoever says more than a node lets him is slowed down, and loses nothing.</summary>
public class RateTests
{
    [Fact]
    public void So_many_messages_pass_at_once_and_as_many_again_in_each_minute()
    {
        var (rates, now) = (new MessageRates(60), TimeSpan.FromHours(1));
        for (var i = 0; i < 60; i++)
            Assert.Equal(0, rates.Take("ann", now));
        Assert.Equal(1_000, rates.Take("ann", now));
        Assert.Equal(0, rates.Take("bob", now));
        Assert.Equal(0, rates.Take("ann", now += TimeSpan.FromSeconds(1)));
        Assert.Equal(500, rates.Take("ann", now += TimeSpan.FromSeconds(0.5)));
        Assert.Equal(0, rates.Take("bob", now += TimeSpan.FromMinutes(2))); // Both are forgotten.
        for (var i = 0; i < 60; i++)
            Assert.Equal(0, rates.Take("ann", now));
        Assert.NotEqual(0, rates.Take("ann", now));
        for (var i = 0; i < 100_000; i++)
            Assert.Equal(0, new MessageRates(0).Take("eve", now));
    }

    [Fact]
    public async Task A_flood_is_refused_for_the_moment_with_the_reason()
    {
        await using var node = await TestNode.StartAsync(
            new MemoryHost("node1", new MemoryCluster()) { UserMessages = 3, RoomMessages = 3 }
        );
        await using var ann = await RawClient.GreetAsync(node.Url, "ann");
        await using var bob = await RawClient.GreetAsync(node.Url, "bob");
        await ann.AskAsync(1, "\"cmd\":\"join\",\"room\":\"raku\"");
        await bob.AskAsync(1, "\"cmd\":\"join\",\"room\":\"raku\"");
        for (var i = 2; i <= 3; i++)
            Assert.Equal(
                "ok",
                (string?)(await ann.AskAsync(i, "\"cmd\":\"say\",\"text\":\"hi\",\"room\":\"raku\""))["op"]
            );
        var refused = await ann.AskAsync(4, "\"cmd\":\"say\",\"text\":\"hi\",\"room\":\"raku\"");
        Told(refused, "err", "Busy", "You have sent 3 messages and changes within a minute");
        Assert.True((bool?)refused["retry"]);
        Assert.InRange((int)refused["afterMs"]!, 10_000, 20_000);
        Assert.Equal("ok", (string?)(await bob.AskAsync(2, "\"cmd\":\"say\",\"text\":\"hi\",\"room\":\"raku\""))["op"]);
        Told(
            await bob.AskAsync(3, "\"cmd\":\"say\",\"text\":\"hi\",\"room\":\"raku\""),
            "err",
            "Busy",
            "Room raku allows 3 messages a minute"
        );
        Assert.Equal("ok", (string?)(await ann.AskAsync(5, "\"cmd\":\"leave\",\"room\":\"raku\""))["op"]);
    }

    [Theory]
    [InlineData("'cmd':'create','room':'new#'")]
    [InlineData("'cmd':'join','room':'new#'")]
    [InlineData("'cmd':'do','room':'raku','act':'topic','text':'#'")]
    [InlineData("'cmd':'do','room':'raku','act':'invite','whom':'user#'")]
    [InlineData("'cmd':'status','show':'away','text':'#'")]
    public async Task All_that_stores_or_notifies_counts_but_a_repeated_join_does_not(string command)
    {
        await using var node = await TestNode.StartAsync(
            new MemoryHost("node1", new MemoryCluster()) { UserMessages = 3 }
        );
        await using var ann = await RawClient.GreetAsync(node.Url, "ann");
        for (var id = 1; id <= 5; id++)
            await ann.AskAsync(id, "\"cmd\":\"join\",\"room\":\"raku\"");

        List<string?> codes = [];
        for (var id = 6; id <= 8; id++)
            codes.Add((string?)(await ann.AskAsync(id, command.Replace('\'', '"').Replace("#", $"{id}")))["code"]);

        Assert.Equal([null, null, "Busy"], codes);
    }

    [Fact]
    public async Task What_a_client_sends_too_fast_arrives_later_whole_and_in_order()
    {
        await using var node = await TestNode.StartAsync(
            new MemoryHost("node1", new MemoryCluster()) { UserMessages = 600 }
        );
        await using var ann = await ChatUser.ConnectAsync("ann", node.Url);
        await ann.Client.JoinAsync("raku");
        var said = Enumerable.Range(0, 610).Select(i => $"{i}").ToList();
        await Task.WhenAll(said.Select(text => ann.Client.SayAsync("raku", text)));
        await ann.UntilSeenAsync("raku", 611);
        Assert.Equal(said, ann.ItemsOf("raku").Select(i => i.Text).Where(t => t.Length > 0));
    }
}
