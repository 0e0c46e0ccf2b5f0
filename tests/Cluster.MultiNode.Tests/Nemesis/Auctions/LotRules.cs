using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using ActorCluster.Entities;

namespace ActorCluster.MultiNode.Tests.Nemesis.Auctions;

internal sealed record Lot(DateTimeOffset? Ends = null, int Highest = 0, string? Leader = null, bool IsClosed = false);

[JsonDerivedType(typeof(Open), "open"), JsonDerivedType(typeof(Bid), "bid"), JsonDerivedType(typeof(Close), "close")]
internal abstract record LotCommand;

internal sealed record Open(DateTimeOffset Ends) : LotCommand;

internal sealed record Bid(Guid Id, int Amount) : LotCommand;

internal sealed record Close : LotCommand;

[
    JsonDerivedType(typeof(Opened), "opened"),
    JsonDerivedType(typeof(BidPlaced), "bid"),
    JsonDerivedType(typeof(Closed), "closed")
]
internal abstract record LotEvent;

internal sealed record Opened(DateTimeOffset Ends) : LotEvent;

internal sealed record BidPlaced(Guid Id, string? Bidder, int Amount) : LotEvent;

internal sealed record Closed(string? Winner, int Price) : LotEvent;

/// <summary>An event at its place in a lot's history.</summary>
internal sealed record LotEntry(long Seq, LotEvent Event);

/// <summary>
/// An auction that does not guard itself: an opening or a timer that took effect twice would show in its history.
/// </summary>
internal sealed class LotRules : IEntityRules<Lot, LotCommand, LotEvent>
{
    public const string Kind = "auction";

    /// <summary>For the HTTP calls between the users and <see cref="AuctionServer"/>.</summary>
    public static JsonSerializerOptions Json { get; } =
        new(JsonSerializerDefaults.Web) { TypeInfoResolver = new DefaultJsonTypeInfoResolver() };

    public Lot Initial => new();

    public Decision<LotEvent> Decide(Lot state, LotCommand command, CommandContext context) =>
        command switch
        {
            Open open => new Opened(open.Ends),
            Close => new Closed(state.Leader, state.Highest),
            _ when state.IsClosed => Decision.Reject("Closed"),
            Bid bid when bid.Amount > state.Highest => new BidPlaced(bid.Id, context.User, bid.Amount),
            _ => Decision.Reject("TooLow"),
        };

    public Lot Apply(Lot state, LotEvent happened) =>
        happened switch
        {
            Opened opened => state with { Ends = opened.Ends },
            BidPlaced bid => state with { Highest = bid.Amount, Leader = bid.Bidder },
            _ => state with { IsClosed = true },
        };

    public EntityTimer<LotCommand>? TimerOf(Lot state) => state.Ends is { } ends ? new(ends, new Close()) : null;
}
