using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Testing;
using Xunit;
using Xunit.Abstractions;

namespace Auction.Tests;

public sealed class LotTests(ITestOutputHelper output)
{
    private readonly LotRules _rules = new(soldAfter: TimeSpan.FromSeconds(2));

    [Fact]
    public void A_bid_must_be_higher_than_the_price() =>
        Assert.Equal("Bid more than 120.", _rules.Decide(new Lot(120, "ann"), new Bid(120), default).Rejection);

    [Fact]
    public async Task Bids_count_once_and_lots_are_sold_although_a_node_crashes()
    {
        await using var cluster = new TestCluster(output) { With = akka => akka.WithEntities("lot", _rules) };
        var nodes = await cluster.StartInOrderAsync("one", "two");
        var one = nodes[0].Get<IEntities<Lot, LotCommand, LotEvent>>();
        var two = nodes[1].Get<IEntities<Lot, LotCommand, LotEvent>>();
        string[] ids = ["clock", "vase", "lamp", "chair"]; // Several, so that some run on the node that crashes.
        var key = Guid.NewGuid();
        await Task.WhenAll(ids.Select(id => one.SendAsync(id, new Bid(120), "ann", once: key)));

        await nodes[0].CrashAsync();
        await nodes[1].ServesWithAsync();

        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        foreach (var id in ids)
        {
            // A retry gets the first reply, and the timer's event comes next.
            Assert.Equal(new EntityReply(Seq: 1), await two.SendAsync(id, new Bid(120), "ann", once: key));
            await using var events = two.ListenAsync(id, after: 1, limit.Token).GetAsyncEnumerator();
            await events.MoveNextAsync();
            Assert.Equal(new Sold("ann", 120), events.Current.Event);
        }
    }
}
