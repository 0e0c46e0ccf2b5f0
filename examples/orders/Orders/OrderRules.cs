using ActorCluster.ChatRooms;
using ActorCluster.Entities;

namespace Orders;

/// <summary>The whole workflow of an order, as pure functions.</summary>
public sealed class OrderRules : IEntityRules<Order, OrderCommand, OrderEvent>
{
    /// <summary>A private room, because every user could read a public one.</summary>
    public static readonly string News = RoomName.Private("shop");

    public Order Initial => new();

    public Decision<OrderEvent> Decide(Order order, OrderCommand command, CommandContext context) =>
        (order.Stage, command) switch
        {
            (_, Place { Count: < 1 or > 100 }) => Decision.Reject("Order 1 to 100 pieces."),
            (_, Place place) when place.Article.Length is 0 or > 128 || place.Article.Any(char.IsControl) =>
                Decision.Reject("No article has that name."),
            (Stage.None, Place place) => new Placed(
                context.User,
                place.Article,
                place.Count,
                context.Now.AddMinutes(1)
            ),
            (Stage.Reserving, ConfirmStock stock) => new Reserved(stock.Price * order.Count),
            (Stage.Paying, ConfirmPayment) => new Paid(),
            (_, Cancel cancel) when order.IsOpen => new Cancelled(cancel.Why, HadStock: order.Stage == Stage.Paying),
            // An answer can arrive after the order was cancelled. What it confirms must then be undone.
            (Stage.Cancelled, ConfirmStock) => new ReservedTooLate(),
            (Stage.Cancelled, ConfirmPayment) => new PaidTooLate(),
            _ => Decision.Reject($"The order's stage is {order.Stage}."),
        };

    public Order Apply(Order order, OrderEvent happened) =>
        happened switch
        {
            Placed placed => new(Stage.Reserving, placed.Customer, placed.Article, placed.Count, 0, placed.Deadline),
            Reserved reserved => order with { Stage = Stage.Paying, Total = reserved.Total },
            Paid => order with { Stage = Stage.Paid },
            Cancelled cancelled => order with { Stage = Stage.Cancelled, Why = cancelled.Why },
            _ => order,
        };

    public IEnumerable<Effect> EffectsOf(Order order, OrderEvent happened, CommandContext context) =>
        happened switch
        {
            Placed => [Effect.Send("stock", order.Article, new Reserve(order.Count))],
            Reserved => [Effect.Job("charge", $"{order.Total}")],
            Paid => [Effect.Post(News, $"Order {context.Id} is paid.")],
            Cancelled { HadStock: true } or ReservedTooLate =>
            [
                Effect.Send("stock", order.Article, new Release(order.Count)),
            ],
            PaidTooLate => [Effect.Job("refund", $"{order.Total}")],
            _ => [],
        };

    public OrderCommand? OnOutcome(EffectOutcome outcome) =>
        outcome switch
        {
            { Effect.Command: Reserve, Events: [StockChanged changed] } => new ConfirmStock(changed.Price),
            { Effect.Kind: "charge", Result: Charge.Approved } => new ConfirmPayment(),
            { Effect.Command: Reserve } or { Effect.Kind: "charge" } => new Cancel(outcome.Rejection ?? outcome.Result),
            _ => null,
        };

    public EntityTimer<OrderCommand>? TimerOf(Order order) =>
        order.IsOpen ? new(order.Deadline, new Cancel("TimedOut")) : null;

    public IEnumerable<string> KeysOf(Order order) => order.IsOpen ? [$"open/{order.Customer}"] : [];
}
