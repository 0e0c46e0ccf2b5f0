using System.Security.Claims;
using System.Security.Cryptography;
using System.Text.Encodings.Web;
using ActorCluster.Sessions;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>
/// Closes a browser's connections when its sign-in by the application's cookie ends or is replaced. To tell them from
/// the user's others, each sign-in gets a claim <c>sid</c>, unless it has one. One instance serves a request.
/// </summary>
/// <remarks>
/// It replaces the cookie's handler, because an application may replace the cookie's events.
/// <see cref="ClusterAccounts"/> does the same in its own way.
/// </remarks>
internal sealed class SessionCookieHandler(
    IOptionsMonitor<CookieAuthenticationOptions> options,
    ILoggerFactory logs,
    UrlEncoder encoder,
    IOptions<ClusterGatewayOptions> gateway
) : CookieAuthenticationHandler(options, logs, encoder)
{
    private const string SessionKey = "actorcluster:sid";

    /// <summary>A closed tab reconnects at once, and by then its browser must have dropped the cookie.</summary>
    private static readonly TimeSpan s_cookieDroppedWithin = TimeSpan.FromMilliseconds(250);

    private bool _hasEnded;

    /// <summary>The request's credentials, if they come from this cookie and have not ended.</summary>
    private Credentials? Present =>
        !_hasEnded
        && Context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Ticket?.AuthenticationScheme
            == Scheme.Name
            ? Credentials.FromRequest(Context, gateway.Value)
            : null;

    protected override async Task<AuthenticateResult> HandleAuthenticateAsync()
    {
        var result = await base.HandleAuthenticateAsync().ConfigureAwait(false);
        if (
            result.Ticket is not { Principal.Identity: ClaimsIdentity } ticket
            || ticket.Properties.GetString(SessionKey) is not { } session
            || new Credentials(ticket.Principal).Session is not null
        )
            return result;
        var principal = new ClaimsPrincipal(ticket.Principal.Identities.Select(identity => identity.Clone()));
        principal.Identities.First().AddClaim(new("sid", session));
        return AuthenticateResult.Success(new(principal, ticket.Properties, ticket.AuthenticationScheme));
    }

    /// <summary>A renewed cookie keeps its session, because the open tabs have that one.</summary>
    protected override async Task HandleSignInAsync(ClaimsPrincipal user, AuthenticationProperties? properties)
    {
        var cookie = await RequestCookie.ReadAsync(Context, Scheme.Name).ConfigureAwait(false);
        var claim = gateway.Value.UserIdClaim;
        if (cookie is null || Credentials.FindUserId(cookie.Principal, claim) != Credentials.FindUserId(user, claim))
            End();
        properties = properties?.Clone() ?? new();
        properties.SetString(SessionKey, Present?.Session ?? RandomNumberGenerator.GetHexString(32));
        await base.HandleSignInAsync(user, properties).ConfigureAwait(false);
    }

    protected override Task HandleSignOutAsync(AuthenticationProperties? properties)
    {
        End();
        return base.HandleSignOutAsync(properties);
    }

    private void End()
    {
        if (Present is { User: { } user, Session: { } session })
        {
            var sessions = Context.RequestServices.GetRequiredService<IClientSessions>();
            Response.OnCompleted(async () =>
            {
                await Task.Delay(s_cookieDroppedWithin).ConfigureAwait(false);
                await sessions.DisconnectSessionAsync(user, session).ConfigureAwait(false);
            });
        }
        _hasEnded = true;
    }

    /// <summary>Gives this handler to the application's cookies.</summary>
    internal sealed class Setup(IServiceProviderIsService services) : IPostConfigureOptions<AuthenticationOptions>
    {
        public void PostConfigure(string? name, AuthenticationOptions options)
        {
            if (services.IsService(typeof(IAccounts)))
                return;
            foreach (var scheme in options.Schemes.Where(one => one.HandlerType == typeof(CookieAuthenticationHandler)))
                scheme.HandlerType = typeof(SessionCookieHandler);
        }
    }
}
