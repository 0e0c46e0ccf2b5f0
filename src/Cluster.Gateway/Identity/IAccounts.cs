using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>Reads the application's accounts, whatever their class is.</summary>
internal interface IAccounts
{
    /// <summary>Returns null if there is no such account.</summary>
    Task<AccountState?> FindAsync(string user);
}

internal sealed record AccountState(string? Stamp, bool IsLocked);

internal sealed class IdentityAccounts<TUser>(IServiceScopeFactory scopes) : IAccounts
    where TUser : class
{
    public Task<AccountState?> FindAsync(string user)
    {
        // Without the caller's HttpContext and ambient transaction, a request gets the same answer as a background task.
        using (ExecutionContext.SuppressFlow())
            return Task.Run(() => ReadAsync(user));
    }

    private async Task<AccountState?> ReadAsync(string user)
    {
        // In a request's own scope, EF Core would keep the account, and return that copy from then on.
        await using var scope = scopes.CreateAsyncScope();
        var users = scope.ServiceProvider.GetRequiredService<UserManager<TUser>>();
        if (await users.FindByIdAsync(user).ConfigureAwait(false) is not { } account)
            return null;

        // Anybody can cause a short lock by wrong passwords, so that ends nothing. The minute allows for clock skew.
        var isLocked =
            users.SupportsUserLockout
            && await users.IsLockedOutAsync(account).ConfigureAwait(false)
            && await users.GetLockoutEndDateAsync(account).ConfigureAwait(false)
                - TimeProvider.System.GetUtcNow().AddMinutes(1)
                > users.Options.Lockout.DefaultLockoutTimeSpan;
        return new(
            users.SupportsUserSecurityStamp ? await users.GetSecurityStampAsync(account).ConfigureAwait(false) : null,
            isLocked
        );
    }
}
