using System.Text.Json.Serialization;
using ActorCluster.Entities;

namespace Auction;

public sealed record Lot(int Price = 0, string? Leader = null, DateTimeOffset? Ends = null, bool IsSold = false);

[JsonDerivedType(typeof(Bid), "bid"), JsonDerivedType(typeof(Close), "close")]
public abstract record LotCommand;

public sealed record Bid(int Amount) : LotCommand;

public sealed record Close : LotCommand;

[JsonDerivedType(typeof(BidPlaced), "bid-placed"), JsonDerivedType(typeof(Sold), "sold")]
public abstract record LotEvent;

public sealed record BidPlaced(string? By, int Amount, DateTimeOffset Ends) : LotEvent;

public sealed record Sold(string? To, int Price) : LotEvent;

/// <summary>A lot is sold when nobody has outbid the leader for <paramref name="soldAfter"/>.</summary>
public sealed class LotRules(TimeSpan soldAfter) : IEntityRules<Lot, LotCommand, LotEvent>
{
    public Lot Initial => new();

    public Decision<LotEvent> Decide(Lot state, LotCommand command, CommandContext context) =>
        command switch
        {
            _ when state.IsSold => Decision.Reject("The lot is sold."),
            Bid bid when bid.Amount > state.Price => new BidPlaced(context.User, bid.Amount, context.Now + soldAfter),
            Close => new Sold(state.Leader, state.Price),
            _ => Decision.Reject($"Bid more than {state.Price}."),
        };

    public Lot Apply(Lot state, LotEvent happened) =>
        happened switch
        {
            BidPlaced bid => new Lot(bid.Amount, bid.By, bid.Ends),
            _ => state with { Ends = null, IsSold = true },
        };

    // The timer is stored with the events, so it also fires after a crash.
    public EntityTimer<LotCommand>? TimerOf(Lot state) => state.Ends is { } ends ? new(ends, new Close()) : null;
}
