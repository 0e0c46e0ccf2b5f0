using System.Collections.Immutable;
using ActorCluster.Entities;

namespace ActorCluster.MultiNode.Tests.Nemesis.Orders;

/// <summary>A change of stock or money, which the order's event number <c>Step</c> has asked for.</summary>
internal sealed record Booking(string Ledger, int Amount, string Order = "", int Step = 0);

/// <summary>An article's stock or an account. It does not guard itself, so a duplicate would show.</summary>
internal sealed class LedgerRules : IEntityRules<int, Booking, Booking>
{
    public const string Kind = "ledger";
    public const int Opening = 300;

    public int Initial => Opening;

    public Decision<Booking> Decide(int state, Booking command, CommandContext context) =>
        state + command.Amount < 0 ? Decision.Reject("TooLittle") : command;

    public int Apply(int state, Booking happened) => state + happened.Amount;
}

internal enum StepKind
{
    Place,
    Held,
    Denied,
    Approved,
    Declined,
    TimeOut,
}

/// <summary>An order's command and event. Every command is stored, so a duplicate would show.</summary>
internal sealed record Step(StepKind Kind, Booking[] Bookings, DateTimeOffset Deadline = default);

internal sealed record Order(ImmutableList<Step> Steps)
{
    public const int Needs = 3;

    /// <summary>The step that has ended the order; null while it is open.</summary>
    public Step? End() => Steps.Find(step => step.Kind is not (StepKind.Place or StepKind.Held));

    public List<Booking> Held() =>
        [.. Steps.Where(step => step.Kind == StepKind.Held).SelectMany(step => step.Bookings)];
}

/// <summary>
/// An order holds two articles and its price, and a job approves it. It then passes all that to the shop's ledgers, or
/// gives it back. Each of its events is also booked in a log, which shows the order of effects.
/// </summary>
internal sealed class OrderRules : IEntityRules<Order, Step, Step>
{
    public const string Kind = "order";
    public const string Job = "approve";
    public const string Log = "log";
    public const string Open = "open";

    public static readonly string Room = ChatRooms.RoomName.Private("orders");

    public Order Initial => new([]);

    /// <summary>Returns the ledger that gets the money or the articles of a paid order.</summary>
    public static string SoldTo(string ledger) => $"{ledger.Split('-')[0]}-sold";

    public Decision<Step> Decide(Order state, Step command, CommandContext context) => command;

    public Order Apply(Order state, Step happened) => new(state.Steps.Add(happened));

    public IEnumerable<Effect> EffectsOf(Order state, Step happened, CommandContext context)
    {
        var endsIt = state.End() is not null && new Order(state.Steps.RemoveAt(state.Steps.Count - 1)).End() is null;
        var isPaid = endsIt && happened.Kind == StepKind.Approved;
        var bookings = happened.Kind switch
        {
            StepKind.Place => happened.Bookings,
            _ when endsIt => state
                .Held()
                .Select(held => new Booking(isPaid ? SoldTo(held.Ledger) : held.Ledger, -held.Amount)),
            StepKind.Held when state.End() is not null => happened.Bookings.Select(late => new Booking(
                late.Ledger,
                -late.Amount
            )),
            _ => [],
        };
        foreach (var booking in bookings.Append(new Booking(Log, 0)))
            yield return Effect.Send(
                LedgerRules.Kind,
                booking.Ledger,
                booking with
                {
                    Order = context.Id,
                    Step = state.Steps.Count,
                }
            );
        if (state.End() is null && state.Held().Count == Order.Needs)
            yield return Effect.Job(Job, context.Id);
        if (isPaid)
            yield return Effect.Post(Room, $"{context.Id}.");
    }

    public Step? OnOutcome(EffectOutcome outcome) =>
        outcome switch
        {
            { Events: [Booking { Amount: < 0 } held] } => new(StepKind.Held, [held]),
            { Effect.Command: Booking { Amount: < 0 } denied } => new(StepKind.Denied, [denied]),
            { Effect.Kind: Job } => new(outcome.Result == "yes" ? StepKind.Approved : StepKind.Declined, []),
            _ => null,
        };

    public EntityTimer<Step>? TimerOf(Order state) =>
        state.Steps is [var placed, ..] && state.End() is null ? new(placed.Deadline, new(StepKind.TimeOut, [])) : null;

    public IEnumerable<string> KeysOf(Order state) => state.End() is null ? [Open] : [];
}
