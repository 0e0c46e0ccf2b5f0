using System.Collections.Concurrent;
using System.Net;
using System.Security.Claims;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.Cookies;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Identity;
using Microsoft.AspNetCore.Identity.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using SignIns = Microsoft.AspNetCore.Identity.SignInManager<Microsoft.AspNetCore.Identity.IdentityUser>;
using UserManager = Microsoft.AspNetCore.Identity.UserManager<Microsoft.AspNetCore.Identity.IdentityUser>;

namespace ActorCluster.Gateway.Tests;

/// <summary>Two nodes with Identity. Accounts change on the first, and tabs connect to the second.</summary>
public sealed class IdentityApp : IAsyncLifetime
{
    private readonly TempFolder _folder = new();
    private readonly Tickets _tickets = new();
    private readonly List<WebApplication> _nodes = [];

    internal LogLines Log { get; } = [];

    public async ValueTask InitializeAsync()
    {
        foreach (var name in (string[])["one", "two"])
        {
            var builder = TestApp.Builder(
                _folder,
                akka => akka.WithDatabaseSetup(SetUpAsync),
                $"--Cluster:Node:Name={name}",
                "--environment=Development"
            );
            builder.Services.AddClusterGateway(gateway => gateway.UserIdClaim = "sub");
            builder.Services.AddDataProtection().PersistKeysToCluster();
            builder.Logging.AddProvider(Log).SetMinimumLevel(LogLevel.Warning);
            AddIdentity(builder.Services).AddUserStore<TenantStore>();
            builder
                .Services.AddAuthentication(schemes => schemes.DefaultAuthenticateScheme = "either")
                .AddCookie("Own", own => own.SessionStore = _tickets)
                .AddPolicyScheme("either", null, either =>
                    either.ForwardDefaultSelector = context =>
                        context.Request.Cookies.ContainsKey(".AspNetCore.Own")
                            ? "Own"
                            : IdentityConstants.ApplicationScheme
                );

            // Identity's own validator then replaces the principal, or signs out, in each request to this node.
            if (name == "one")
                builder.Services.Configure<SecurityStampValidatorOptions>(stamp => stamp.ValidationInterval = default);
            builder.Services.ConfigureApplicationCookie(cookie =>
                cookie.Events.OnValidatePrincipal = validation =>
                    validation.Request.Query.ContainsKey("reject")
                        ? validation.HttpContext.SignOutAsync(IdentityConstants.ApplicationScheme)
                        : SecurityStampValidator.ValidatePrincipalAsync(validation)
            );
            var app = builder.Build();
            app.MapClusterGateway("/ws");
            app.MapPost("/in/{id}", async (string id, SignIns signIns) =>
                await signIns.SignInAsync((await signIns.UserManager.FindByIdAsync(id))!, isPersistent: false)
            );
            app.MapPost("/in-without-stamp/{id}", (string id) =>
                Results.SignIn(
                    new(new ClaimsIdentity([new(ClaimTypes.NameIdentifier, id)], IdentityConstants.ApplicationScheme)),
                    authenticationScheme: IdentityConstants.ApplicationScheme
                )
            );
            app.MapPost("/in/{id}/{scheme}/{type}", async (string id, string scheme, string type, SignIns signIns) =>
            {
                var principal = await signIns.CreateUserPrincipalAsync((await signIns.UserManager.FindByIdAsync(id))!);
                return Results.SignIn(new(new ClaimsIdentity(principal.Claims, type)), authenticationScheme: scheme);
            });
            app.MapPost("/impersonate/{id}", async (string id, HttpContext context, SignIns signIns) =>
                await signIns.SignInAsync(
                    (await signIns.UserManager.FindByIdAsync(id))!,
                    (await context.AuthenticateAsync()).Properties!
                )
            );
            app.MapPost("/out/{scheme}", (string scheme) => Results.SignOut(authenticationSchemes: [scheme]));
            app.MapPost("/out", (SignIns signIns) => signIns.SignOutAsync());
            app.MapPost("/who", (ClaimsPrincipal user) => user.Identity?.Name ?? "");
            app.MapPost("/authenticator", async (ClaimsPrincipal user, UserManager users) =>
                $"{await users.ResetAuthenticatorKeyAsync((await users.GetUserAsync(user))!)}"
            );
            app.MapPost("/Identity/Account/Manage/DownloadPersonalData", () =>
                Results.Text("""{"Phone":"555"}""", "application/json")
            );
            _nodes.Add(app);
            await app.StartAsync();
        }

        Task SetUpAsync(IServiceProvider services, CancellationToken cancel)
        {
            var database = services.GetRequiredService<IdentityDbContext>().Database;
            return _nodes.Count == 1
                ? database.ExecuteSqlRawAsync(database.GenerateCreateScript(), cancel)
                : Task.CompletedTask;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var node in _nodes)
        {
            await node.StopAsync();
            await node.DisposeAsync();
        }
        _folder.Dispose();
    }

    internal static IdentityBuilder AddIdentity(IServiceCollection services) =>
        services
            .AddDbContext<IdentityDbContext>(
                (provider, options) =>
                    options.UseSqlite(
                        provider.GetRequiredService<ClusterDatabase>().CreateConnection(),
                        contextOwnsConnection: true
                    )
            )
            .AddIdentity<IdentityUser, IdentityRole>()
            .AddEntityFrameworkStores<IdentityDbContext>()
            .AddClusterAccounts();

    internal T Get<T>()
        where T : notnull => _nodes[0].Services.GetRequiredService<T>();

    internal void Execute(string sql) => _folder.Execute(sql);

    /// <summary>Runs an action on an account, which is created if it is missing.</summary>
    internal async Task ChangeAsync(string id, Func<UserManager, IdentityUser, Task> change)
    {
        await using var scope = _nodes[0].Services.CreateAsyncScope();
        var users = scope.ServiceProvider.GetRequiredService<UserManager>();
        if (await users.FindByIdAsync(id) is not { } user)
            await users.CreateAsync(user = new IdentityUser(id) { Id = id });
        await change(users, user);
    }

    internal async Task<CookieContainer> SignInAsync(string id)
    {
        var browser = new CookieContainer();
        await ChangeAsync(id, (_, _) => PostAsync(browser, $"/in/{id}"));
        return browser;
    }

    internal async Task<HttpContent> PostAsync(CookieContainer browser, string path)
    {
        using var http = new HttpClient(new HttpClientHandler { CookieContainer = browser });
        var response = await http.PostAsync(_nodes[0].Urls.Single() + path, null);
        Assert.True(response.IsSuccessStatusCode, await response.Content.ReadAsStringAsync());
        return response.Content;
    }

    internal async Task<RawClient> OpenAsync(CookieContainer browser, string expected = "welcome")
    {
        var url = new Uri(_nodes[1].Urls.Single());
        var tab = await RawClient.OpenAsync(url, user: null, cookie: browser.GetCookieHeader(url));
        await tab.SendAsync("""{"op":"hello","v":1}""");
        tab.Welcome = await tab.NextAsync(expected);
        return tab;
    }

    private sealed class Tickets : ConcurrentDictionary<string, AuthenticationTicket?>, ITicketStore
    {
        public async Task<string> StoreAsync(AuthenticationTicket ticket)
        {
            var key = $"{Guid.NewGuid()}";
            await RenewAsync(key, ticket);
            return key;
        }

        public Task RenewAsync(string key, AuthenticationTicket ticket) => Task.FromResult(this[key] = ticket);

        public Task<AuthenticationTicket?> RetrieveAsync(string key) => Task.FromResult(this[key]);

        public Task RemoveAsync(string key) => Task.FromResult(this[key] = null);
    }

    /// <summary>Finds the accounts whose id begins with "tenant" only during a request.</summary>
    private sealed class TenantStore(IdentityDbContext accounts, IHttpContextAccessor request)
        : UserStore<IdentityUser>(accounts)
    {
        public override async Task<IdentityUser?> FindByIdAsync(string userId, CancellationToken cancellationToken) =>
            userId.StartsWith("tenant", StringComparison.Ordinal) && request.HttpContext is null
                ? null
                : await base.FindByIdAsync(userId, cancellationToken);
    }
}
