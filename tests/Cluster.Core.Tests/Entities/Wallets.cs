using System.Text.Json;
using System.Text.Json.Serialization;
using ActorCluster.Entities;

namespace ActorCluster.Tests.Entities;

public sealed record Wallet(long Balance, DateTimeOffset? ExpiresAt = null, string Note = "");

[JsonDerivedType(typeof(Pay), "pay")]
[JsonDerivedType(typeof(Expire), "expire")]
[JsonDerivedType(typeof(Limit), "limit")]
[JsonDerivedType(typeof(Misbehave), "misbehave")]
public abstract record WalletCommand;

/// <summary>Pays in, or out if the amount is negative.</summary>
public sealed record Pay(long Amount) : WalletCommand;

public sealed record Expire : WalletCommand;

public sealed record Limit(DateTimeOffset? Until) : WalletCommand;

public sealed record Misbehave(string How) : WalletCommand;

public sealed record UnlistedCommand : WalletCommand;

[JsonDerivedType(typeof(Paid), "paid")]
[JsonDerivedType(typeof(Expired), "expired")]
[JsonDerivedType(typeof(Limited), "limited")]
[JsonDerivedType(typeof(Noted), "noted")]
[JsonDerivedType(typeof(Lossy), "lossy")]
[JsonDerivedType(typeof(Unwritable), "unwritable")]
public abstract record WalletEvent;

public sealed record Paid(long Amount) : WalletEvent;

public sealed record Expired : WalletEvent;

public sealed record Limited(DateTimeOffset? Until) : WalletEvent;

public sealed record Noted(string Text) : WalletEvent;

public sealed record Unwritable(double Number) : WalletEvent;

public sealed record UnlistedEvent : WalletEvent;

public sealed record Lossy : WalletEvent
{
    public int Kept { get; internal init; }
}

/// <summary>
/// Money that expires. The expiry leaves its time in the state, so only the library keeps the timer from firing again.
/// </summary>
public sealed class Wallets : IEntityRules<Wallet, WalletCommand, WalletEvent>
{
    public Wallet Initial => new(0);

    public int StateVersion { get; init; } = 1;

    public Decision<WalletEvent> Decide(Wallet state, WalletCommand command, CommandContext context) =>
        command switch
        {
            Pay { Amount: 0 } => Decision.NoChange,
            Pay pay when state.Balance + pay.Amount >= 0 => new Paid(pay.Amount),
            Expire when state.Note == "throw" => throw new InvalidOperationException("no expiry"),
            Expire when state.Balance > 0 => new Expired(),
            Limit limit => new Limited(limit.Until),
            Misbehave misbehave => Decision.Accept<WalletEvent>([new Paid(1), .. EventsOf(misbehave.How)]),
            _ => Decision.Reject("TooLittle"),
        };

    public Wallet Apply(Wallet state, WalletEvent happened) =>
        happened switch
        {
            Paid paid => state with { Balance = state.Balance + paid.Amount },
            Expired => state with { Balance = 0 },
            Limited limited => state with { ExpiresAt = limited.Until },
            Noted { Text: "" } => throw new InvalidOperationException("no note"),
            Noted noted => state with { Note = state.Note + noted.Text },
            _ => state,
        };

    public EntityTimer<WalletCommand>? TimerOf(Wallet state) =>
        state.ExpiresAt is { } at ? new(at, new Expire()) : null;

    public WalletEvent? Upgrade(string name, JsonElement data) =>
        name == "paid-euros" ? new Paid(100 * data.GetProperty("euros").GetInt64()) : null;

    private static IEnumerable<WalletEvent> EventsOf(string how) =>
        how switch
        {
            "decide" => throw new InvalidOperationException("no decision"),
            "apply" => [new Noted("")],
            "unlisted" => [new UnlistedEvent()],
            "lossy" => [new Lossy { Kept = 7 }],
            "unwritable" => [new Unwritable(double.NaN)],
            "null" => [null!],
            "large event" => [new Noted(new string('x', 33_000))],
            "large state" => Enumerable.Repeat(new Noted(new string('x', 30_000)), 4),
            "many" => Enumerable.Repeat(new Paid(1), 100),
            _ => [new Noted(how)],
        };
}
