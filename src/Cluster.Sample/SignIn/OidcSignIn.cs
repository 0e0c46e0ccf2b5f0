using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace ActorCluster.Sample.SignIn;

/// <summary>Sign-in by an OpenID Connect provider: code flow with PKCE.</summary>
internal static class OidcSignIn
{
    public const string Scheme = OpenIdConnectDefaults.AuthenticationScheme;

    /// <summary>To be named to the provider, behind the server's URL.</summary>
    public const string CallbackPath = "/account/oidc/callback";

    /// <summary>Claims that may say how somebody is called, the best first.</summary>
    private static readonly string[] s_names = ["preferred_username", "nickname", "name", "email"];

    public static void Add(AuthenticationBuilder authentication, OidcOptions settings) =>
        authentication.AddOpenIdConnect(options =>
        {
            options.Authority = settings.Authority;
            options.RequireHttpsMetadata = !new Uri(settings.Authority).IsLoopback;
            options.ClientId = settings.ClientId;
            options.ClientSecret = settings.ClientSecret;
            options.ResponseType = OpenIdConnectResponseType.Code;
            // The answer as a link, not as a form of a foreign page: with that the browser would keep back the cookies, which are SameSite=Lax.
            options.ResponseMode = OpenIdConnectResponseMode.Query;
            foreach (var cookie in (CookieBuilder[])[options.CorrelationCookie, options.NonceCookie])
                (cookie.SameSite, cookie.SecurePolicy) = (SameSiteMode.Lax, CookieSecurePolicy.Always);
            foreach (var scope in settings.Scopes.Except(options.Scope).ToList())
                options.Scope.Add(scope);
            options.CallbackPath = CallbackPath;
            options.MapInboundClaims = false;
            options.GetClaimsFromUserInfoEndpoint = true;
            foreach (var claim in s_names)
                options.ClaimActions.MapUniqueJsonKey(claim, claim);
            if (settings.Admin is { } rule)
                options.ClaimActions.MapJsonKey(rule.Name, rule.Name);
            options.Events.OnRedirectToIdentityProvider = async context =>
            {
                // Some providers send a claim only to a scope of its name, and refuse scopes that they do not list.
                var provider = await context.Options.ConfigurationManager!.GetConfigurationAsync(
                    context.HttpContext.RequestAborted
                );
                if (
                    settings is { Scopes: [], Admin.Name: var claim }
                    && provider.ScopesSupported.Contains(claim)
                    && !options.Scope.Contains(claim)
                )
                    context.ProtocolMessage.Scope += $" {claim}";
            };
            options.Events.OnTicketReceived = context =>
            {
                try
                {
                    context.Principal = Recognize(context.Principal!, settings, context.HttpContext);
                    context.Properties!.IsPersistent = true;
                    if (context.Principal is null)
                        Reject("locked");
                }
                catch (IOException cause)
                {
                    Log(context.HttpContext).AccountsAway(cause.Message);
                    Reject("accounts");
                }
                return Task.CompletedTask;

                void Reject(string problem)
                {
                    context.Response.Redirect(SignInPage.WithProblem(problem));
                    context.HandleResponse();
                }
            };
            options.Events.OnRemoteFailure = context =>
            {
                Log(context.HttpContext).ProviderFailed(settings.Name, context.Failure?.Message ?? "it gave no reason");
                context.Response.Redirect(SignInPage.WithProblem("provider"));
                context.HandleResponse();
                return Task.CompletedTask;
            };
        });

    /// <summary>Sends the browser to the provider, or back to the page where that cannot be.</summary>
    public static async Task BeginAsync(HttpContext context, OidcOptions settings)
    {
        if (!settings.IsOn || SafeOrigin.LosesCookies(context.Request))
        {
            context.Response.Redirect(SignInPage.WithProblem(settings.IsOn ? "https" : "provider"));
            return;
        }
        try
        {
            await context.ChallengeAsync(
                Scheme,
                new AuthenticationProperties { RedirectUri = ReturnPath.Of(context.Request.Query["return"]) }
            );
        }
        catch (Exception cause) when (!context.RequestAborted.IsCancellationRequested && !context.Response.HasStarted)
        {
            Log(context).ProviderFailed(settings.Name, cause.Message);
            context.Response.Redirect(SignInPage.WithProblem("provider"));
        }
    }

    /// <summary>The subject is who he is; what else the provider says of him may change, and may be somebody else's.</summary>
    /// <returns>Null if the account is locked.</returns>
    private static ClaimsPrincipal? Recognize(ClaimsPrincipal foreign, OidcOptions settings, HttpContext context)
    {
        var subject = foreign.FindFirst("sub")
            ?? throw new InvalidOperationException($"{settings.Name} names no subject.");
        var wished = s_names
            .Select(name => AccountName.Read(foreign.FindFirst(name)?.Value.Split('@')[0].Trim()))
            .FirstOrDefault(read => read.Fault is null)
            .Name
            ?? "user";
        var isAdmin = settings.Admin is { } rule && foreign.HasClaim(rule.Name, rule.Value);
        var account = context
            .RequestServices.GetRequiredService<Accounts>()
            .NameOf($"{subject.Issuer} {subject.Value}", wished, settings.Name);
        if (settings.Admin is { } missed && foreign.FindFirst(missed.Name) is null)
            Log(context).NoAdminClaim(settings.Name, missed.Name, account);
        if (context.RequestServices.GetRequiredService<AccountBook>().Find(account) is { Locked: true })
            return null;
        var device = context.RequestServices.GetRequiredService<ProxySignIn>().DeviceOf(context);
        return Person.Of(
            account,
            isAdmin,
            "oidc",
            context.RequestServices.GetRequiredService<SessionTable>().Begin(account, password: null, device)
        );
    }

    private static ILogger Log(HttpContext context) =>
        context.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(OidcSignIn));
}
