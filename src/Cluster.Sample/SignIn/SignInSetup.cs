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
using Microsoft.Extensions.DependencyInjection.Extensions;

namespace ActorCluster.Sample.SignIn;

/// <summary>Puts sign-in into the server: accounts with passwords, an OpenID Connect provider, a proxy; and <c>?user=</c> for this machine.</summary>
internal static class SignInSetup
{
    public const string Cookie = CookieAuthenticationDefaults.AuthenticationScheme;

    /// <summary>Part of the format of the stored cookie keys.</summary>
    public const string KeyPurpose = "actorcluster sample cookies v1";

    /// <param name="services">The server's.</param>
    /// <param name="configuration">With <c>SignIn</c>.</param>
    /// <exception cref="ClusterStartException">Settings cannot be.</exception>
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
            .AddSingleton<AccountDesk>()
            .AddSingleton<AccountRoutes>()
            .AddSingleton<IUserDirectory, AccountDirectory>();
        services
            .AddSingleton<AccountGate>()
            .AddSingleton<AccountBook>()
            .AddSingleton<OwnAccountRoutes>()
            .AddSingleton<AdminRoutes>();
        services.AddSingleton<FirstAdminWatch>().AddSingleton<Throttle>().AddSingleton(new ProxySignIn(options.Proxy));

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
                cookie.SlidingExpiration = false; // With it, whoever stays keeps for ever a role that he has lost.
                cookie.ExpireTimeSpan = SessionTable.Lifetime;
                cookie.Events.OnValidatePrincipal = context =>
                    context.HttpContext.RequestServices.GetRequiredService<SessionCheck>().ValidateAsync(context);
                cookie.Events.OnSigningIn = context =>
                    context
                        .HttpContext.RequestServices.GetRequiredService<SessionCheck>()
                        .EndReplacedAsync(context.HttpContext);
                // Programs ask too: whoever is not let in is told so, and pages know where to sign in.
                cookie.Events.OnRedirectToLogin = context =>
                    context.Request.Path.Value is "/cluster" or "/cluster/"
                        ? Results.Redirect("/sign-in.html?return=/cluster").ExecuteAsync(context.HttpContext)
                        : Refuse(context, StatusCodes.Status401Unauthorized);
                cookie.Events.OnRedirectToAccessDenied = context => Refuse(context, StatusCodes.Status403Forbidden);
            });
        if (options.Oidc.IsOn)
            OidcSignIn.Add(authentication, options.Oidc);
        ShareCookies(services);
    }

    /// <summary>Has the node make the tables of accounts and sessions.</summary>
    public static AkkaConfigurationBuilder WithAccounts(this AkkaConfigurationBuilder akka)
    {
        var node = ClusterNode.Of(akka);
        node.Migrations.AddRange(SampleStore.Migrations);
        node.Add(new FoldedNames(node.State));
        return akka;
    }

    /// <summary>Between static files, which are for everybody, and the routes.</summary>
    public static void UseSignIn(this WebApplication app)
    {
        var proxy = app.Services.GetRequiredService<ProxySignIn>();
        app.Use(proxy.SeeThrough);
        app.UseCookiePolicy(
            new CookiePolicyOptions
            {
                OnAppendCookie = cookie => Fit(cookie.Context, cookie.CookieOptions),
                OnDeleteCookie = cookie => Fit(cookie.Context, cookie.CookieOptions),
            }
        );
        app.UseAuthentication();
        app.Use(SessionCheck.RefuseUnchecked);
        app.Use(proxy.Identify);
        app.Use(
            (context, next) => context.RequestServices.GetRequiredService<SessionWatch>().WatchAsync(context, next)
        );
        app.UseWhen(context => context.Request.Path == "/ws", gateway => gateway.Use(proxy.ShowBrowser));
        if (app.Services.GetRequiredService<SignInOptions>().Accounts)
            FirstAdmin.AnnounceAfterStart(app);

        // All cookies are made Secure. Of those, Safari keeps none for http://localhost, where nobody listens in.
        void Fit(HttpContext context, CookieOptions cookie) =>
            cookie.Secure &= context.Request.IsHttps || !proxy.IsAtThisMachine(context);
    }

    private static void ShareCookies(IServiceCollection services)
    {
        services.AddDataProtection().SetApplicationName("ActorCluster.Sample"); // By default each folder that a server is started in has cookies of its own.
        services
            .AddOptions<KeyManagementOptions>()
            .Configure<SampleStore, SecretBox>(
                (keys, store, box) => new KeyRepository(() => store.Address, "sample_key", new(box)).UseIn(keys)
            );
        SharedKeyRing.AddTo(services);
    }

    private static Task Refuse(RedirectContext<CookieAuthenticationOptions> context, int status)
    {
        context.Response.StatusCode = status;
        return Task.CompletedTask;
    }
}
