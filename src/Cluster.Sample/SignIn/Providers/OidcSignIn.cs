using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.OpenIdConnect;
using Microsoft.IdentityModel.Protocols.OpenIdConnect;

namespace ActorCluster.Sample.SignIn;

/// <summary>Implements sign-in with an OpenID Connect provider, using the authorization code flow with PKCE.</summary>
internal static class OidcSignIn
{
    public const string Scheme = OpenIdConnectDefaults.AuthenticationScheme;

    /// <summary>The path of the redirect URI that must be registered with the provider.</summary>
    public const string CallbackPath = "/account/oidc/callback";

    /// <summary>The claims that can supply a user's name, in order of preference.</summary>
    private static readonly string[] s_nameClaims = ["preferred_username", "nickname", "name", "email"];

    public static void Add(AuthenticationBuilder authentication, OidcOptions settings) =>
        authentication.AddOpenIdConnect(options =>
        {
            options.Authority = settings.Authority;
            options.RequireHttpsMetadata = !new Uri(settings.Authority).IsLoopback;
            options.ClientId = settings.ClientId;
            options.ClientSecret = settings.ClientSecret;
            options.ResponseType = OpenIdConnectResponseType.Code;
            // Use a redirect instead of a form post. With a cross-site post the browser would withhold the cookies,
            // which are SameSite=Lax.
            options.ResponseMode = OpenIdConnectResponseMode.Query;
            foreach (var cookie in (CookieBuilder[])[options.CorrelationCookie, options.NonceCookie])
            {
                cookie.SameSite = SameSiteMode.Lax;
                cookie.SecurePolicy = CookieSecurePolicy.Always;
            }
            foreach (var scope in settings.Scopes.Except(options.Scope).ToList())
                options.Scope.Add(scope);
            options.CallbackPath = CallbackPath;
            options.MapInboundClaims = false;
            options.GetClaimsFromUserInfoEndpoint = true;
            foreach (var claim in s_nameClaims)
                options.ClaimActions.MapUniqueJsonKey(claim, claim);
            if (settings.Admin is { } rule)
                options.ClaimActions.MapJsonKey(rule.Name, rule.Name);
            options.Events.OnRedirectToIdentityProvider = async context =>
            {
                // Some providers send the admin claim only if the scope of the same name is requested. Request that
                // scope only if the provider lists it, because providers may reject an unknown scope.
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
                    context.Principal = CreateLocalPrincipal(context.Principal!, settings, context.HttpContext);
                    context.Properties!.IsPersistent = true;
                    if (context.Principal is null)
                        Reject("locked");
                }
                catch (IOException cause)
                {
                    Log(context.HttpContext).AccountsUnavailable(cause.Message);
                    Reject("accounts");
                }
                return Task.CompletedTask;

                void Reject(string problem)
                {
                    context.Response.Redirect(SignInPage.WithProblem(context.Request, problem));
                    context.HandleResponse();
                }
            };
            options.Events.OnRemoteFailure = context =>
            {
                Log(context.HttpContext).ProviderFailed(settings.Name, context.Failure?.Message ?? "it gave no reason");
                context.Response.Redirect(SignInPage.WithProblem(context.Request, "provider"));
                context.HandleResponse();
                return Task.CompletedTask;
            };
        });

    /// <summary>Redirects the browser to the provider, or back to the sign-in page if that is not possible.</summary>
    public static async Task BeginAsync(HttpContext context, OidcOptions settings)
    {
        if (!settings.IsOn || SafeOrigin.WouldDiscardCookies(context.Request))
        {
            context.Response.Redirect(SignInPage.WithProblem(context.Request, settings.IsOn ? "https" : "provider"));
            return;
        }
        try
        {
            await context.ChallengeAsync(
                Scheme,
                new AuthenticationProperties { RedirectUri = ReturnPath.Of(context.Request) }
            );
        }
        catch (Exception cause) when (!context.RequestAborted.IsCancellationRequested && !context.Response.HasStarted)
        {
            Log(context).ProviderFailed(settings.Name, cause.Message);
            context.Response.Redirect(SignInPage.WithProblem(context.Request, "provider"));
        }
    }

    /// <summary>
    /// Maps the provider's identity to a local account and starts a session. Only the subject identifies the user,
    /// because the other claims can change or pass to another user.
    /// </summary>
    /// <returns>Null if the account is locked.</returns>
    private static ClaimsPrincipal? CreateLocalPrincipal(
        ClaimsPrincipal external,
        OidcOptions settings,
        HttpContext context
    )
    {
        var subject = external.FindFirst("sub")
            ?? throw new InvalidOperationException($"The provider {settings.Name} sent no 'sub' claim.");
        var preferredName = s_nameClaims
            .Select(name => AccountName.Parse(external.FindFirst(name)?.Value.Split('@')[0].Trim()))
            .FirstOrDefault(parsed => parsed.Fault is null)
            .Name
            ?? "user";
        var isAdmin = settings.Admin is { } rule && external.HasClaim(rule.Name, rule.Value);
        var account = context
            .RequestServices.GetRequiredService<Accounts>()
            .GetOrCreateOidcName($"{subject.Issuer} {subject.Value}", preferredName, settings.Name);
        if (settings.Admin is { } adminRule && external.FindFirst(adminRule.Name) is null)
            Log(context).NoAdminClaim(settings.Name, adminRule.Name, account);
        if (context.RequestServices.GetRequiredService<ProfileRepository>().Find(account) is { Locked: true })
            return null;
        var device = context.RequestServices.GetRequiredService<ProxySignIn>().GetDevice(context);
        var session = context.RequestServices.GetRequiredService<SessionTable>().Begin(account, password: null, device);
        return UserPrincipal.Create(account, isAdmin, "oidc", session);
    }

    private static ILogger Log(HttpContext context) =>
        context.RequestServices.GetRequiredService<ILoggerFactory>().CreateLogger(typeof(OidcSignIn));
}
