using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>
/// The user manager that <c>AddClusterAccounts</c> registers. It tells the cluster of changed and deleted accounts. If
/// you have a user manager of your own, derive it from this class.
/// </summary>
/// <typeparam name="TUser">The class of your accounts.</typeparam>
/// <param name="services">The services of the current scope.</param>
public class ClusterUserManager<TUser>(IServiceProvider services)
    : UserManager<TUser>(
        services.GetRequiredService<IUserStore<TUser>>(),
        services.GetRequiredService<IOptions<IdentityOptions>>(),
        services.GetRequiredService<IPasswordHasher<TUser>>(),
        services.GetServices<IUserValidator<TUser>>(),
        services.GetServices<IPasswordValidator<TUser>>(),
        services.GetRequiredService<ILookupNormalizer>(),
        services.GetRequiredService<IdentityErrorDescriber>(),
        services,
        services.GetRequiredService<ILogger<UserManager<TUser>>>()
    )
    where TUser : class
{
    /// <summary>The account that was loaded with a valid sign-in, whose later changes are this scope's own.</summary>
    private TUser? _signedIn;

    /// <summary>Returns a principal's account; null if its security stamp has changed since the sign-in.</summary>
    public override async Task<TUser?> GetUserAsync(ClaimsPrincipal principal)
    {
        var user = await base.GetUserAsync(principal).ConfigureAwait(false);
        if (user is null || user == _signedIn || AccountSignIn.Of(principal, Options) is not { } signIn)
            return user;
        return await HasStampAsync(user, signIn).ConfigureAwait(false) ? _signedIn = user : null;
    }

    /// <summary>Locks or unlocks an account. A lock ends all its sign-ins.</summary>
    public override async Task<IdentityResult> SetLockoutEndDateAsync(TUser user, DateTimeOffset? lockoutEnd)
    {
        var result = await base.SetLockoutEndDateAsync(user, lockoutEnd).ConfigureAwait(false);
        if (!result.Succeeded || !SupportsUserSecurityStamp || !await IsLockedOutAsync(user).ConfigureAwait(false))
            return result;
        _signedIn = null;
        return await UpdateSecurityStampAsync(user).ConfigureAwait(false);
    }

    /// <summary>
    /// Deletes an account, and erases the user's chat data in the background. If the cluster's database is
    /// unavailable, it throws and deletes nothing.
    /// </summary>
    public override async Task<IdentityResult> DeleteAsync(TUser user)
    {
        var id = await GetUserIdAsync(user).ConfigureAwait(false);
        var deletions = ServiceProvider.GetRequiredService<AccountDeletions>();
        var result = await deletions.DeleteAsync(id, () => base.DeleteAsync(user)).ConfigureAwait(false);
        ServiceProvider.GetRequiredService<ChangedAccounts>().Add(id);
        return result;
    }

    /// <inheritdoc />
    protected override async Task<IdentityResult> UpdateUserAsync(TUser user)
    {
        var result = await base.UpdateUserAsync(user).ConfigureAwait(false);
        if (!result.Succeeded)
            return result;
        ServiceProvider.GetRequiredService<ChangedAccounts>().Add(await GetUserIdAsync(user).ConfigureAwait(false));
        if (user == _signedIn)
            await RenewCookieAsync(user).ConfigureAwait(false);
        return result;
    }

    /// <summary>Identity's pages for two-factor authentication change the stamp without renewing the cookie.</summary>
    private async Task RenewCookieAsync(TUser user)
    {
        if (
            ServiceProvider.GetService<IHttpContextAccessor>()?.HttpContext is { Response.HasStarted: false } context
            && ServiceProvider.GetService<IAuthenticationService>() is CheckedAuthentication { IsSignedIn: true }
            && AccountSignIn.Of(context.User, Options) is { } signIn
            && !await HasStampAsync(user, signIn).ConfigureAwait(false)
            && ServiceProvider.GetService<SignInManager<TUser>>() is { } signIns
        )
            await signIns.RefreshSignInAsync(user).ConfigureAwait(false);
    }

    private async Task<bool> HasStampAsync(TUser user, AccountSignIn signIn) =>
        !SupportsUserSecurityStamp || await GetSecurityStampAsync(user).ConfigureAwait(false) == signIn.Stamp;
}
