using System.Security.Claims;
using ActorCluster.Membership;
using ActorCluster.Storage;
using ActorCluster.UserData;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Decides whether a sign-in is still valid, for requests and for open connections. Thread-safe.</summary>
internal sealed class SignInCheck(
    NodeState node,
    IAccounts accounts,
    AccountEventTable events,
    IOptions<IdentityOptions> options,
    ILogger<ClusterGateway> log
)
{
    public AccountSignIn? SignInOf(ClaimsPrincipal principal) => AccountSignIn.Of(principal, options.Value);

    /// <summary>Logs why a new sign-in will be rejected. Later, that looks like a deleted or changed account.</summary>
    public async Task WarnIfUnusableAsync(AccountSignIn signIn)
    {
        if (await accounts.FindAsync(signIn.User).ConfigureAwait(false) is not { } account)
            log.AccountNotFound(signIn.User);
        else if (account.Stamp is not null && signIn.Stamp is null)
            log.NoSecurityStamp(signIn.User);
    }

    public async Task<bool> IsOutdatedAsync(AccountSignIn signIn) =>
        await accounts.FindAsync(signIn.User).ConfigureAwait(false) is { } account && account.Stamp != signIn.Stamp;

    /// <summary>Throws if the database is unavailable, because an outage must not sign users out.</summary>
    public async Task<SignInState> StateOfAsync(AccountSignIn signIn)
    {
        if (node.StoreError is { } outage)
            throw new StoreUnavailableException(outage, cause: null);
        if (signIn.Session is { } session && await events.IsSignedOutAsync(signIn.User, session).ConfigureAwait(false))
            return SignInState.SignedOut;
        return
            await accounts.FindAsync(signIn.User).ConfigureAwait(false) is { IsLocked: false } account
            && account.Stamp == signIn.Stamp
            ? SignInState.Valid
            : SignInState.AccountChanged;
    }
}

internal enum SignInState
{
    Valid,
    SignedOut,
    AccountChanged,
}
