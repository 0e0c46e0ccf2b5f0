using System.Text.Json.Serialization;
using ActorCluster.Entities;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using Akka.Hosting;

/// <summary>Entities with effects, keys and owners, as 0.4.0 has them.</summary>
internal static class Bookings
{
    /// <summary>Without their receivers, the effects wait.</summary>
    public static AkkaConfigurationBuilder WithBookings(this AkkaConfigurationBuilder akka, bool holdsBack)
    {
        akka.WithEntities("booking", new BookingRules());
        return holdsBack ? akka : akka.WithEntities("flight", new FlightRules()).WithJob<PrintTicket>("print-ticket");
    }

    public static void MapBookings(this WebApplication app)
    {
        app.MapPost("/bookings", async (IEntities<Booking, BookingCommand, BookingEvent> bookings) =>
        {
            await bookings.SendAsync("cancelled", new Book(null, Cabin.Economy), user: "bob");
            await bookings.DeleteAsync("cancelled");
            await bookings.SendAsync("open", new Book(null, Cabin.Economy), user: "bob");
            return await bookings.SendAsync("waiting", new Book("LH1", Cabin.First), user: "ann", once: Guid.NewGuid());
        });
        app.MapGet("/bookings", async (IEntities<Booking, BookingCommand, BookingEvent> bookings) => new
            {
                Cancelled = await bookings.GetAsync("cancelled"),
                Waiting = await bookings.GetAsync("waiting"),
                Seated = await bookings.FindAsync("seated"),
                Unseated = await bookings.FindAsync("unseated"),
            });
    }
}

internal enum Cabin
{
    Economy,
    First,
}

internal sealed record Booking(
    string? Customer = null,
    Cabin Cabin = Cabin.Economy,
    int Seat = 0,
    string? Ticket = null
);

[JsonDerivedType(typeof(Book), "book"), JsonDerivedType(typeof(Settle), "settle")]
internal abstract record BookingCommand;

internal sealed record Book(string? Flight, Cabin Cabin, int Bags = 1) : BookingCommand;

internal sealed record Settle(int? Seat, string? Ticket) : BookingCommand;

[JsonDerivedType(typeof(Booked), "booked"), JsonDerivedType(typeof(Settled), "settled")]
internal abstract record BookingEvent;

internal sealed record Booked(string? Flight, Cabin Cabin, string? Customer, int Bags = 1) : BookingEvent;

internal sealed record Settled(int? Seat, string? Ticket) : BookingEvent;

internal sealed class BookingRules : IEntityRules<Booking, BookingCommand, BookingEvent>
{
    public Booking Initial => new();

    public Decision<BookingEvent> Decide(Booking booking, BookingCommand command, CommandContext context) =>
        command switch
        {
            Book book => new Booked(book.Flight, book.Cabin, context.User),
            Settle settle => new Settled(settle.Seat, settle.Ticket),
            _ => Decision.Reject("Unknown"),
        };

    public Booking Apply(Booking booking, BookingEvent happened) =>
        happened switch
        {
            Booked booked => new(booked.Customer, booked.Cabin),
            Settled settled => booking with
            {
                Seat = settled.Seat ?? booking.Seat,
                Ticket = settled.Ticket ?? booking.Ticket,
            },
            _ => booking,
        };

    public IEnumerable<Effect> EffectsOf(Booking after, BookingEvent happened, CommandContext context) =>
        happened is Booked { Flight: { } flight }
            ? [Effect.Send("flight", flight, new TakeSeat(after.Cabin)), Effect.Job("print-ticket", context.Id)]
            : [];

    public BookingCommand? OnOutcome(EffectOutcome outcome) =>
        outcome.Events is [SeatTaken taken] ? new Settle(taken.Seat, null) : new Settle(null, outcome.Result);

    public IEnumerable<string> KeysOf(Booking booking) => [booking.Seat == 0 ? "unseated" : "seated"];

    public string? OwnerOf(Booking booking) => booking.Customer;
}

internal sealed record Flight(int Taken = 0);

internal sealed record TakeSeat(Cabin Cabin);

internal sealed record SeatTaken(int Seat);

internal sealed class FlightRules : IEntityRules<Flight, TakeSeat, SeatTaken>
{
    public Flight Initial => new();

    public Decision<SeatTaken> Decide(Flight flight, TakeSeat take, CommandContext context) =>
        new SeatTaken(flight.Taken + (take.Cabin == Cabin.First ? 1 : 100));

    public Flight Apply(Flight flight, SeatTaken taken) => new(flight.Taken + 1);
}

internal sealed class PrintTicket : IJob
{
    public Task<string> RunAsync(JobRun run, CancellationToken stop) => Task.FromResult($"ticket of {run.Input}");
}
