using ActorCluster.Gateway;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Users;
using Akka.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.Identity;
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Adds sign-in to the server: accounts with passwords, an OpenID Connect provider, an authenticating proxy, and
/// <c>?user=</c> for requests from this machine.
/// </summary>
internal static class SignInSetup
{
    public const string Cookie = CookieAuthenticationDefaults.AuthenticationScheme;

    /// <summary>
    /// The purpose string with which the stored cookie keys are encrypted. Changing it makes them unreadable.
    /// </summary>
    public const string KeyPurpose = "actorcluster sample cookies v1";

    /// <summary>Registers the sign-in services and the cookie authentication.</summary>
    /// <param name="services">The server's services.</param>
    /// <param name="configuration">The configuration that contains the section <c>SignIn</c>.</param>
    /// <exception cref="ClusterStartException">Settings are invalid.</exception>
    public static void AddSignIn(this IServiceCollection services, IConfiguration configuration)
    {
        var options = SignInOptions.From(configuration);
        services.AddSingleton(options);
        services.AddSingleton(provider => new SampleStore(provider.GetRequiredService<NodeState>().Store));
        services.AddSingleton(provider => new SecretBox(
            provider.GetRequiredService<OptionsFeature>().Options.Secret,
            KeyPurpose
        ));
        services.AddSingleton<SessionTable>().AddSingleton<SessionCheck>().AddSingleton<SessionWatch>();
        services.AddHostedService(provider => provider.GetRequiredService<SessionWatch>());
        services.TryAddSingleton(TimeProvider.System);
        services
            .AddSingleton<Accounts>()
            .AddSingleton<AccountService>()
            .AddSingleton<AccountRoutes>()
            .AddSingleton<IUserDirectory, AccountDirectory>();
        services
            .AddSingleton<AccountGate>()
            .AddSingleton<ProfileRepository>()
            .AddSingleton<OwnAccountRoutes>()
            .AddSingleton<AdminRoutes>();
        services
            .AddSingleton<FirstAdminWatch>()
            .AddSingleton<Throttle>()
            .AddSingleton<IPasswordHasher<Account>, PasswordHasher<Account>>()
            .AddSingleton(provider => new ProxySignIn(
                options.Proxy,
                SampleIdentity.IsTrial(configuration, provider.GetRequiredService<IHostEnvironment>())
            ));

        var authentication = services
            .AddAuthentication(Cookie)
            .AddCookie(cookie =>
            {
                cookie.Cookie = new SharedCookie(options.Domain)
                {
                    Name = "actorcluster",
                    HttpOnly = true,
                    SecurePolicy = CookieSecurePolicy.Always,
                    SameSite = SameSiteMode.Lax,
                    IsEssential = true,
                };
                // With sliding expiration, an active user would keep a revoked role forever.
                cookie.SlidingExpiration = false;
                cookie.ExpireTimeSpan = SessionTable.Lifetime;
                cookie.Events.OnValidatePrincipal = context =>
                    context.HttpContext.RequestServices.GetRequiredService<SessionCheck>().ValidateAsync(context);
                cookie.Events.OnSigningIn = context =>
                    context
                        .HttpContext.RequestServices.GetRequiredService<SessionCheck>()
                        .EndReplacedAsync(context.HttpContext);
                // Only the control centre's page is redirected to the sign-in page. Programs need a status code, and
                // the scripts of the other pages navigate to the sign-in page themselves.
                cookie.Events.OnRedirectToLogin = context =>
                    context.Request.Path.Value is "/cluster" or "/cluster/"
                        ? Results.Redirect("~/sign-in.html?return=/cluster").ExecuteAsync(context.HttpContext)
                        : Reject(context, StatusCodes.Status401Unauthorized);
                cookie.Events.OnRedirectToAccessDenied = context => Reject(context, StatusCodes.Status403Forbidden);
            });
        if (options.Oidc.IsOn)
            OidcSignIn.Add(authentication, options.Oidc);
        ShareCookies(services);
    }

    /// <summary>Adds the migrations for accounts and sessions to the node, and the refresh of display names.</summary>
    public static AkkaConfigurationBuilder WithAccounts(this AkkaConfigurationBuilder akka)
    {
        var node = ClusterNode.GetOrAdd(akka);
        node.Migrations.AddRange(SampleStore.Migrations);
        node.Add(new FoldedNames(node.State));
        return akka;
    }

    /// <summary>
    /// Adds the sign-in middleware. Call it after the static files, which are public, and before the routes.
    /// </summary>
    public static void UseSignIn(this WebApplication app)
    {
        var proxy = app.Services.GetRequiredService<ProxySignIn>();
        app.Use(proxy.ApplyForwardedScheme);
        app.UseCookiePolicy(
            new CookiePolicyOptions
            {
                OnAppendCookie = cookie => AdjustSecureFlag(cookie.Context, cookie.CookieOptions),
                OnDeleteCookie = cookie => AdjustSecureFlag(cookie.Context, cookie.CookieOptions),
            }
        );
        app.UseAuthentication();
        app.Use(SessionCheck.RejectUnchecked);
        app.Use(proxy.Identify);
        app.Use(
            (context, next) => context.RequestServices.GetRequiredService<SessionWatch>().WatchAsync(context, next)
        );
        app.UseWhen(context => context.Request.Path == "/ws", gateway => gateway.Use(proxy.ApplyForwardedAddress));
        if (app.Services.GetRequiredService<SignInOptions>().Accounts)
            FirstAdmin.AnnounceAfterStart(app);

        // All cookies are Secure, except over plain HTTP from this machine. Safari discards Secure cookies for
        // http://localhost, and loopback traffic cannot be intercepted on the network.
        void AdjustSecureFlag(HttpContext context, CookieOptions cookie) =>
            cookie.Secure &= context.Request.IsHttps || !proxy.IsAtThisMachine(context);
    }

    private static void ShareCookies(IServiceCollection services)
    {
        // The default application name depends on the working directory, so nodes could not read each other's cookies.
        services.AddDataProtection().SetApplicationName("ActorCluster.Sample");
        services
            .AddOptions<KeyManagementOptions>()
            .Configure<SampleStore, SecretBox>(
                (keys, store, box) => new KeyRepository(() => store.Address, "sample_key", new(box)).UseIn(keys)
            );
        SharedKeyRing.AddTo(services);
    }

    private static Task Reject(RedirectContext<CookieAuthenticationOptions> context, int status)
    {
        context.Response.StatusCode = status;
        return Task.CompletedTask;
    }
}
