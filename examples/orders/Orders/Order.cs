using System.Text.Json.Serialization;

namespace Orders;

[JsonConverter(typeof(JsonStringEnumConverter<Stage>))]
public enum Stage
{
    None,
    Reserving,
    Paying,
    Paid,
    Cancelled,
}

public sealed record Order(
    Stage Stage = Stage.None,
    string? Customer = null,
    string Article = "",
    int Count = 0,
    int Total = 0,
    DateTimeOffset Deadline = default,
    string? Why = null
)
{
    public bool IsOpen => Stage is Stage.Reserving or Stage.Paying;
}

[JsonDerivedType(typeof(Place), "place"), JsonDerivedType(typeof(ConfirmStock), "confirm-stock")]
[JsonDerivedType(typeof(ConfirmPayment), "confirm-payment"), JsonDerivedType(typeof(Cancel), "cancel")]
public abstract record OrderCommand;

public sealed record Place(string Article, int Count) : OrderCommand;

public sealed record ConfirmStock(int Price) : OrderCommand;

public sealed record ConfirmPayment : OrderCommand;

public sealed record Cancel(string Why) : OrderCommand;

[JsonDerivedType(typeof(Placed), "placed"), JsonDerivedType(typeof(Reserved), "reserved")]
[JsonDerivedType(typeof(Paid), "paid"), JsonDerivedType(typeof(Cancelled), "cancelled")]
[JsonDerivedType(typeof(ReservedTooLate), "reserved-too-late"), JsonDerivedType(typeof(PaidTooLate), "paid-too-late")]
public abstract record OrderEvent;

public sealed record Placed(string? Customer, string Article, int Count, DateTimeOffset Deadline) : OrderEvent;

public sealed record Reserved(int Total) : OrderEvent;

public sealed record Paid : OrderEvent;

public sealed record Cancelled(string Why, bool HadStock) : OrderEvent;

public sealed record ReservedTooLate : OrderEvent;

public sealed record PaidTooLate : OrderEvent;
