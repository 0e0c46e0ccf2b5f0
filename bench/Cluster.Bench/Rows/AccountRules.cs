using ActorCluster.Entities;

namespace ActorCluster.Bench.Rows;

internal sealed record Account(long Deposits, long Balance);

internal sealed record Deposit(int Amount);

internal sealed record Deposited(int Amount);

/// <summary>The work that both sides of <see cref="EntityCommands"/> do.</summary>
internal sealed class AccountRules : IEntityRules<Account, Deposit, Deposited>
{
    public Account Initial => new(0, 0);

    public Decision<Deposited> Decide(Account state, Deposit command, CommandContext context) =>
        state.Balance + command.Amount < 0 ? Decision.Reject("Overdrawn") : new Deposited(command.Amount);

    public Account Apply(Account state, Deposited happened) => new(state.Deposits + 1, state.Balance + happened.Amount);
}
