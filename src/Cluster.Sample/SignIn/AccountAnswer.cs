namespace ActorCluster.Sample.SignIn;

/// <summary>What became of a request about an account: the account, or why it was rejected.</summary>
internal sealed record AccountAnswer(Account? Account, Refusal? Refusal)
{
    public static implicit operator AccountAnswer(Account account) => new(account, null);

    public static implicit operator AccountAnswer(Refusal refusal) => new(null, refusal);
}
