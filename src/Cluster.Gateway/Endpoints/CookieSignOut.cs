using System.Security.Claims;
using System.Security.Cryptography;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>
/// Closes a browser's connections when it signs out of the application's cookie. To tell them from the user's others,
/// each sign-in gets a claim <c>sid</c>, unless it has one.
/// </summary>
/// <remarks><see cref="ClusterAccounts"/> does both in its own way.</remarks>
internal sealed class CookieSignOut(IServiceProviderIsService services)
    : IPostConfigureOptions<CookieAuthenticationOptions>
{
    /// <summary>A closed tab reconnects at once, and by then its browser must have dropped the cookie.</summary>
    private static readonly TimeSpan s_cookieDroppedWithin = TimeSpan.FromMilliseconds(250);

    public void PostConfigure(string? name, CookieAuthenticationOptions options)
    {
        if (services.IsService(typeof(IAccounts)))
            return;
        var (signingIn, signingOut) = (options.Events.OnSigningIn, options.Events.OnSigningOut);
        options.Events.OnSigningIn = async context =>
        {
            await signingIn(context).ConfigureAwait(false);
            AddSession(context);
        };
        options.Events.OnSigningOut = context =>
        {
            if (SignInOf(context.HttpContext, context.Scheme) is { User: { } user, Session: { } session })
                context.Response.OnCompleted(() => DisconnectAsync(context.HttpContext, user, session));
            return signingOut(context);
        };
    }

    /// <summary>A renewed cookie keeps its session, because the open tabs have that one.</summary>
    private static void AddSession(CookieSigningInContext context)
    {
        if (
            context.Principal is not { Identity: ClaimsIdentity } principal
            || new Credentials(principal).Session is not null
        )
            return;
        var session = SignInOf(context.HttpContext, context.Scheme)?.Session ?? RandomNumberGenerator.GetHexString(32);
        context.Principal = new ClaimsPrincipal(principal.Identities.Select(identity => identity.Clone()));
        context.Principal.Identities.First().AddClaim(new("sid", session));
    }

    /// <summary>Returns the request's credentials if they come from this cookie.</summary>
    private static Credentials? SignInOf(HttpContext http, AuthenticationScheme scheme) =>
        http.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Ticket?.AuthenticationScheme == scheme.Name
            ? Credentials.FromRequest(
                http,
                http.RequestServices.GetRequiredService<IOptions<ClusterGatewayOptions>>().Value
            )
            : null;

    private static async Task DisconnectAsync(HttpContext http, string user, string session)
    {
        var sessions = http.RequestServices.GetRequiredService<IClientSessions>();
        await Task.Delay(s_cookieDroppedWithin).ConfigureAwait(false);
        await sessions.DisconnectSessionAsync(user, session).ConfigureAwait(false);
    }
}
