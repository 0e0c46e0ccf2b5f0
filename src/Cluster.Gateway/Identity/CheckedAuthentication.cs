using System.Security.Claims;
using System.Security.Cryptography;
using ActorCluster.UserData;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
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
    /// <summary>A request that changes the password stays signed in, so that it can renew its cookie.</summary>
    private readonly Dictionary<AccountSignIn, SignInState> _states = [];
    private readonly HashSet<string> _endedSessions = [];

    /// <summary>Whether the request came with a valid cookie, and has not signed out.</summary>
    public bool IsSignedIn =>
        _endedSessions.Count == 0 && _states.Any(known => known is { Key.Session: not null, Value: SignInState.Valid });

    public async Task<AuthenticateResult> AuthenticateAsync(HttpContext context, string? scheme)
    {
        var result = await ReadAsync(context, scheme).ConfigureAwait(false);
        if (!result.Succeeded || check.SignInOf(result.Principal) is not { } signIn)
            return result;
        if (!_states.TryGetValue(signIn, out var state))
            _states[signIn] = state = await check.StateOfAsync(signIn).ConfigureAwait(false);

        // A sliding expiration would renew the cookie, until it outlives the record of its sign-out.
        var issuer = result.Ticket.AuthenticationScheme;
        if (
            state == SignInState.SignedOut
            && !context.Response.HasStarted
            && await IsCookieAsync(issuer).ConfigureAwait(false)
        )
            await inner.SignOutAsync(context, issuer, properties: null).ConfigureAwait(false);
        return state == SignInState.Valid ? result : AuthenticateResult.Fail("The sign-in has ended.");
    }

    public async Task SignInAsync(
        HttpContext context,
        string? scheme,
        ClaimsPrincipal principal,
        AuthenticationProperties? properties
    )
    {
        scheme ??= (await schemes.GetDefaultSignInSchemeAsync().ConfigureAwait(false))?.Name;
        var signIn = check.SignInOf(principal);
        if (scheme is not null && await HasSessionAsync(scheme, principal).ConfigureAwait(false))
        {
            properties = properties?.Clone() ?? new();
            signIn = check.SignInOf(AccountSignIn.WithSession(principal, properties));
            if (!IsRenewal(SignInOf(await RequestCookie.ReadAsync(context, scheme).ConfigureAwait(false)), signIn))
            {
                await EndSessionAsync(context, scheme).ConfigureAwait(false);
                properties.SetString(AccountSignIn.SessionKey, RandomNumberGenerator.GetHexString(32));
            }
        }
        if (signIn is not null)
            context.Response.OnCompleted(() => check.WarnIfUnusableAsync(signIn)); // A new account is committed by then.
        await inner.SignInAsync(context, scheme, principal, properties).ConfigureAwait(false);
    }

    public async Task SignOutAsync(HttpContext context, string? scheme, AuthenticationProperties? properties)
    {
        scheme ??= (await schemes.GetDefaultSignOutSchemeAsync().ConfigureAwait(false))?.Name;
        if (scheme is not null && await IsCookieAsync(scheme).ConfigureAwait(false))
            await EndSessionAsync(context, scheme).ConfigureAwait(false);
        await inner.SignOutAsync(context, scheme, properties).ConfigureAwait(false);
    }

    public Task ChallengeAsync(HttpContext context, string? scheme, AuthenticationProperties? properties) =>
        inner.ChallengeAsync(context, scheme, properties);

    public Task ForbidAsync(HttpContext context, string? scheme, AuthenticationProperties? properties) =>
        inner.ForbidAsync(context, scheme, properties);

    private async Task<bool> IsCookieAsync(string scheme) =>
        await schemes.GetSchemeAsync(scheme).ConfigureAwait(false) is { } found
        && found.HandlerType.IsAssignableTo(typeof(CookieAuthenticationHandler));

    private async Task<bool> HasSessionAsync(string scheme, ClaimsPrincipal principal) =>
        (scheme == IdentityConstants.ApplicationScheme || check.SignInOf(principal) is not null)
        && await IsCookieAsync(scheme).ConfigureAwait(false);

    /// <summary>Authenticates, and adds a cookie's session to a copy of its principal.</summary>
    private async Task<AuthenticateResult> ReadAsync(HttpContext context, string? scheme)
    {
        var result = await inner.AuthenticateAsync(context, scheme).ConfigureAwait(false);
        if (
            result.Ticket is not { } ticket
            || !await HasSessionAsync(ticket.AuthenticationScheme, ticket.Principal).ConfigureAwait(false)
        )
            return result;
        var principal = AccountSignIn.WithSession(ticket.Principal, ticket.Properties);
        return AuthenticateResult.Success(new(principal, ticket.Properties.Clone(), ticket.AuthenticationScheme));
    }

    private AccountSignIn? SignInOf(AuthenticationTicket? cookie) =>
        cookie is null ? null : check.SignInOf(AccountSignIn.WithSession(cookie.Principal, cookie.Properties));

    /// <summary>A renewal has the user and the properties of the present cookie, and keeps its session.</summary>
    private bool IsRenewal(AccountSignIn? present, AccountSignIn? next) =>
        next is { Session: { Length: > 0 } session }
        && !_endedSessions.Contains(session)
        && (present?.User, present?.Session) == (next.User, session);

    private async Task EndSessionAsync(HttpContext context, string scheme)
    {
        if (
            await RequestCookie.ReadAsync(context, scheme).ConfigureAwait(false) is not { } cookie
            || !await HasSessionAsync(scheme, cookie.Principal).ConfigureAwait(false)
            || SignInOf(cookie) is not { Session: { } session } signIn
        )
            return;
        _endedSessions.Add(session);

        // A copy from before a new password must not end the session of the renewed cookie.
        if (await check.IsOutdatedAsync(signIn).ConfigureAwait(false))
            return;
        var lifetime = cookie.Properties.ExpiresUtc - cookie.Properties.IssuedUtc ?? TimeSpan.Zero;
        await events
            .AddAsync(AccountEventTable.SignedOut, [signIn.User], lifetime + TimeSpan.FromDays(1), session)
            .ConfigureAwait(false);
    }
}
