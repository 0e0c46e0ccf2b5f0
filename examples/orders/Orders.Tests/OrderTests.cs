using ActorCluster.Entities;
using ActorCluster.Testing;
using Xunit;

namespace Orders.Tests;

public sealed class OrderTests
{
    private readonly TestEntities _shop = new();
    private readonly IEntities<Order, OrderCommand, OrderEvent> _orders;
    private readonly IEntities<Stock, StockCommand, StockChanged> _stock;

    public OrderTests()
    {
        _orders = _shop.Add("order", new OrderRules());
        _stock = _shop.Add("stock", new StockRules());
    }

    [Fact]
    public async Task An_order_is_open_until_it_is_paid()
    {
        await PlaceAsync(count: 2);
        Assert.Equal(["o1"], await _orders.FindAsync("open/ann"));

        _shop.CompleteJob(Effect.Job("charge", "60"), Charge.Approved);

        Assert.Empty(await _orders.FindAsync("open/ann"));
        Assert.Equal([Effect.Post(OrderRules.News, "Order o1 is paid.")], _shop.Posts);
        Assert.Equal(8, (await _stock.GetAsync("tea")).State.Available);
    }

    [Fact]
    public async Task An_order_without_stock_is_cancelled()
    {
        await PlaceAsync(count: 11);

        await AssertCancelledAsync("SoldOut");
    }

    [Fact]
    public async Task A_declined_card_releases_the_stock()
    {
        await PlaceAsync(count: 5);

        _shop.CompleteJob(_shop.Jobs[0], "Declined");

        await AssertCancelledAsync("Declined");
    }

    [Fact]
    public async Task A_payment_after_the_deadline_is_refunded()
    {
        await PlaceAsync(count: 2);

        _shop.Advance(TimeSpan.FromMinutes(1));
        _shop.CompleteJob(_shop.Jobs[0], Charge.Approved);

        await AssertCancelledAsync("TimedOut");
        Assert.Equal([Effect.Job("refund", "60")], _shop.Jobs);
    }

    [Fact]
    public async Task A_reservation_after_the_deadline_is_released()
    {
        _shop.HoldEffects();
        await PlaceAsync(count: 2);

        _shop.Advance(TimeSpan.FromMinutes(1));
        _shop.ReleaseEffects();

        await AssertCancelledAsync("TimedOut");
    }

    private async Task PlaceAsync(int count)
    {
        await _stock.SendAsync("tea", new Supply(Count: 10, Price: 30));
        await _orders.SendAsync("o1", new Place("tea", count), user: "ann");
    }

    private async Task AssertCancelledAsync(string why)
    {
        Assert.Equal(why, (await _orders.GetAsync("o1")).State.Why);
        Assert.Equal(10, (await _stock.GetAsync("tea")).State.Available);
    }
}
