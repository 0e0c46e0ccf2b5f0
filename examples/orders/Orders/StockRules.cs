using System.Text.Json.Serialization;
using ActorCluster.Entities;

namespace Orders;

public sealed record Stock(int Available = 0, int Price = 0);

[JsonDerivedType(typeof(Supply), "supply"), JsonDerivedType(typeof(Reserve), "reserve")]
[JsonDerivedType(typeof(Release), "release")]
public abstract record StockCommand;

public sealed record Supply(int Count, int Price) : StockCommand;

public sealed record Reserve(int Count) : StockCommand;

public sealed record Release(int Count) : StockCommand;

public sealed record StockChanged(int By, int Price);

/// <summary>One article. It knows nothing of orders, and needs no guard against duplicates.</summary>
public sealed class StockRules : IEntityRules<Stock, StockCommand, StockChanged>
{
    public Stock Initial => new();

    public Decision<StockChanged> Decide(Stock stock, StockCommand command, CommandContext context) =>
        command switch
        {
            Supply { Count: > 0 and <= 10_000, Price: > 0 and <= 10_000 } supply => new StockChanged(
                supply.Count,
                supply.Price
            ),
            Supply => Decision.Reject("Give a count and a price of 1 to 10,000."),
            Release release => new StockChanged(release.Count, stock.Price),
            Reserve reserve when reserve.Count <= stock.Available => new StockChanged(-reserve.Count, stock.Price),
            _ => Decision.Reject("SoldOut"),
        };

    public Stock Apply(Stock stock, StockChanged changed) => new(stock.Available + changed.By, changed.Price);
}
