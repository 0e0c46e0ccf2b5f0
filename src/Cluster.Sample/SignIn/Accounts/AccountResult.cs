namespace ActorCluster.Sample.SignIn;

/// <summary>The result of a sign-in or registration: either the account or the rejection.</summary>
internal sealed record AccountResult(Account? Account, Rejection? Rejection)
{
    public static implicit operator AccountResult(Account account) => new(account, null);

    public static implicit operator AccountResult(Rejection rejection) => new(null, rejection);
}
