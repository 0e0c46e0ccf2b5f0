using System.Security.Claims;
using System.Security.Cryptography;
using ActorCluster.UserData;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;

namespace ActorCluster.Gateway;

/// <summary>Checks Identity's sign-ins in each request, and records sign-outs. One instance serves a request.</summary>
/// <remarks>It wraps the authentication service, because an application may replace the cookie's events.</remarks>
internal sealed class CheckedAuthentication(
    IAuthenticationService inner,
    IAuthenticationSchemeProvider schemes,
    SignInCheck check,
    AccountEventTable events
) : IAuthenticationService
{
    private static readonly string s_cookie = IdentityConstants.ApplicationScheme;

    /// <summary>A request that changes the password stays signed in, so that it can renew its cookie.</summary>
    private readonly Dictionary<AccountSignIn, SignInState> _states = [];
    private bool _isReadingCookie;
    private string? _endedSession;

    /// <summary>Whether the request came with a valid cookie, and has not signed out.</summary>
    public bool IsSignedIn =>
        _endedSession is null && _states.Any(known => known is { Key.Session: not null, Value: SignInState.Valid });

    public async Task<AuthenticateResult> AuthenticateAsync(HttpContext context, string? scheme)
    {
        var result = await ReadAsync(context, scheme).ConfigureAwait(false);
        if (!result.Succeeded || check.SignInOf(result.Principal) is not { } signIn)
            return result;
        if (!_states.TryGetValue(signIn, out var state))
            _states[signIn] = state = await check.StateOfAsync(signIn).ConfigureAwait(false);

        // A sliding expiration would renew the cookie, until it outlives the record of its sign-out.
        if (state == SignInState.SignedOut && !context.Response.HasStarted)
            await inner.SignOutAsync(context, s_cookie, properties: null).ConfigureAwait(false);
        return state == SignInState.Valid ? result : AuthenticateResult.Fail("The sign-in has ended.");
    }

    public async Task SignInAsync(
        HttpContext context,
        string? scheme,
        ClaimsPrincipal principal,
        AuthenticationProperties? properties
    )
    {
        if ((scheme ?? (await schemes.GetDefaultSignInSchemeAsync().ConfigureAwait(false))?.Name) == s_cookie)
        {
            properties = properties?.Clone() ?? new();

            // A renewal passes the properties of the present cookie. Any other sign-in replaces that cookie's session.
            if (properties.GetString(AccountSignIn.SessionKey) is not { } session || session == _endedSession)
            {
                await EndSessionAsync(context).ConfigureAwait(false);
                properties.SetString(AccountSignIn.SessionKey, RandomNumberGenerator.GetHexString(32));
            }
        }
        if (check.SignInOf(principal) is { } signIn)
            context.Response.OnCompleted(() => check.WarnIfUnusableAsync(signIn)); // A new account is committed by then.
        await inner.SignInAsync(context, scheme, principal, properties).ConfigureAwait(false);
    }

    public async Task SignOutAsync(HttpContext context, string? scheme, AuthenticationProperties? properties)
    {
        if ((scheme ?? (await schemes.GetDefaultSignOutSchemeAsync().ConfigureAwait(false))?.Name) == s_cookie)
            await EndSessionAsync(context).ConfigureAwait(false);
        await inner.SignOutAsync(context, scheme, properties).ConfigureAwait(false);
    }

    public Task ChallengeAsync(HttpContext context, string? scheme, AuthenticationProperties? properties) =>
        inner.ChallengeAsync(context, scheme, properties);

    public Task ForbidAsync(HttpContext context, string? scheme, AuthenticationProperties? properties) =>
        inner.ForbidAsync(context, scheme, properties);

    /// <summary>Authenticates, and adds a cookie's session to a copy of its principal.</summary>
    private async Task<AuthenticateResult> ReadAsync(HttpContext context, string? scheme)
    {
        var wasReading = _isReadingCookie;
        _isReadingCookie = true;
        try
        {
            var result = await inner.AuthenticateAsync(context, scheme).ConfigureAwait(false);
            if (!result.Succeeded || result.Ticket.AuthenticationScheme != s_cookie)
                return result;
            var ticket = result.Ticket.Clone();
            var identity = ticket.Principal.Identities.First();
            identity.TryRemoveClaim(identity.FindFirst(AccountSignIn.SessionKey));

            // Cookies from before the application's AddClusterAccounts share one session.
            identity.AddClaim(
                new(AccountSignIn.SessionKey, ticket.Properties.GetString(AccountSignIn.SessionKey) ?? "")
            );
            return AuthenticateResult.Success(ticket);
        }
        finally
        {
            _isReadingCookie = wasReading;
        }
    }

    private async Task EndSessionAsync(HttpContext context)
    {
        // Identity's stamp validator signs out while the cookie is being read. Reading it again would wait forever.
        if (_isReadingCookie || _endedSession is not null)
            return;
        var result = await ReadAsync(context, s_cookie).ConfigureAwait(false);
        if (!result.Succeeded || check.SignInOf(result.Principal) is not { Session: { } session } signIn)
            return;
        var lifetime = result.Properties.ExpiresUtc - result.Properties.IssuedUtc ?? TimeSpan.Zero;
        await events
            .AddAsync(AccountEventTable.SignedOut, [signIn.User], lifetime + TimeSpan.FromDays(1), session)
            .ConfigureAwait(false);
        _endedSession = session;
    }
}
