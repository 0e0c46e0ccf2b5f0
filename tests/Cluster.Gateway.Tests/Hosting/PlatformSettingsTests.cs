using System.Security.Claims;
using ActorCluster.Hosting;
using ActorCluster.Lifecycle;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

public sealed class PlatformSettingsTests : IDisposable
{
    private readonly TempFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task A_request_has_the_public_URL_whether_or_not_the_proxy_removes_the_path_base()
    {
        var app = TestApp.Builder(_folder, "--Cluster:PublicUrl= HTTPS://Example.com:443/our/chat/ ").Build();
        app.MapFallback((HttpRequest request) => $"{request.Scheme} {request.Host} {request.PathBase} {request.Path}");
        await TestApp.RunAsync(app, async () =>
        {
            using var http = new HttpClient(new HttpClientHandler { AllowAutoRedirect = false });
            http.BaseAddress = new(app.Urls.Single());

            Assert.Equal("https example.com /our/chat /page", await http.GetStringAsync("/our/chat/page"));
            Assert.Equal("https example.com /our/chat /page", await http.GetStringAsync("/page"));
            Assert.Equal("/our/chat/?a=1", $"{(await http.GetAsync("/our/chat?a=1")).Headers.Location}");
            Assert.Equal("/our/chat/page", $"{(await http.GetAsync("/our/Chat/page")).Headers.Location}");
        });
    }

    [Theory]
    [InlineData("PublicUrl", "example.com/chat")]
    [InlineData("PublicUrl", "https://example.com/büro")]
    [InlineData("PublicUrl", "https://example.com/a,https://example.org/b")]
    [InlineData("Node:LinkHost", "127.0.0.1:8091")]
    [InlineData("Node:LinkHost", "::")]
    public async Task A_mistake_names_its_setting(string key, string value)
    {
        await using var app = TestApp.Builder(_folder, $"--Cluster:{key}={value}").Build();

        var rejection = await Assert.ThrowsAsync<ClusterStartException>(() => app.StartAsync());

        Assert.StartsWith($"Cluster:{key} ", rejection.Message);
    }

    [Fact]
    public async Task The_database_setup_is_retried_in_an_outage_and_another_failure_rejects_the_start()
    {
        var failures = new Queue<Exception>([new SqliteException("busy", 5), new SqliteException("no column\nAge", 1)]);
        var builder = TestApp.Builder(_folder, akka => akka.WithDatabaseSetup((_, _) => throw failures.Dequeue()));
        builder.Services.AddSingleton<TestHost>();
        await using var app = builder.Build();

        var rejection = await Assert.ThrowsAsync<ClusterStartException>(() => app.StartAsync());
        await app.StopAsync();

        Assert.Equal("The code of WithDatabaseSetup has failed: no column Age.", rejection.Message);
    }

    [Fact]
    public async Task Health_routes_ignore_a_fallback_policy_but_not_that_of_their_group()
    {
        var builder = TestApp.Builder(_folder);
        builder.Services.AddDataProtection().PersistKeysToCluster();
        builder.Services.AddAuthorization(rules => rules.FallbackPolicy = rules.DefaultPolicy);
        builder.Services.AddAuthentication().AddBearerToken();
        var app = builder.Build();
        app.MapClusterHealth();
        app.MapGroup("/guarded").RequireAuthorization().MapClusterHealth();
        await TestApp.RunAsync(app, async () =>
        {
            using var http = new HttpClient { BaseAddress = new(app.Urls.Single()) };
            foreach (var path in (string[])["/health/live", "/health/ready", "/CAMServer/healthcheck"])
            {
                Assert.Contains("\"status\"", await (await http.GetAsync(path)).Content.ReadAsStringAsync());
                Assert.Equal(401, (int)(await http.GetAsync("/guarded" + path)).StatusCode);
            }
        });
    }

    [Theory]
    [InlineData("/{**rest}", "status", "WebSocket")]
    [InlineData("/CAMServer/healthcheck", "own", "WebSocket")]
    [InlineData("/ws/guest", "status", "own")]
    public async Task Only_an_own_route_with_the_same_path_replaces_one_of_ours(string own, string health, string guest)
    {
        var app = TestApp.Builder(_folder).Build();
        app.MapClusterHealth();
        app.MapClusterGateway("/ws");
        app.MapGet(own, context => context.Response.WriteAsync("own"));
        await TestApp.RunAsync(app, async () =>
        {
            using var http = new HttpClient { BaseAddress = new(app.Urls.Single()) };
            async Task<string> GetAsync(string path) => await (await http.GetAsync(path)).Content.ReadAsStringAsync();

            Assert.Contains(health, await GetAsync("/CAMServer/healthcheck"));
            Assert.Contains(guest, await GetAsync("/ws/guest"));
        });
    }

    [Fact]
    public async Task Cookies_under_a_path_base_have_names_of_their_own()
    {
        var builder = TestApp.Builder(_folder, "--Cluster:PublicUrl=https://example.com/our/chat");
        builder.Services.AddDataProtection().PersistKeysToCluster();
        builder.Services.AddAntiforgery().AddAuthentication().AddCookie();
        var app = builder.Build();
        app.UseAntiforgery(); // Reads its options before the node starts.
        app.MapGet("/", (HttpContext context, IAntiforgery forms) =>
        {
            forms.GetAndStoreTokens(context);
            return context.SignInAsync(new(new ClaimsIdentity("test")));
        });
        await TestApp.RunAsync(app, async () =>
        {
            using var http = new HttpClient();
            var cookies = (await http.GetAsync(app.Urls.Single())).Headers.GetValues("Set-Cookie");

            Assert.Equal(2, cookies.Count(cookie => cookie.Contains(".our.chat=", StringComparison.Ordinal)));
            Assert.All(cookies, cookie => Assert.Contains("; secure", cookie));
        });
    }

    [Theory]
    [InlineData("PublicUrl")]
    [InlineData("Origins")]
    public async Task A_page_of_an_internationalized_domain_is_not_foreign(string key)
    {
        var app = TestApp.Builder(_folder, $"--Cluster:{key}=https://bücher.example").Build();
        app.MapClusterGateway("/ws");
        await TestApp.RunAsync(app, async () =>
        {
            await using var tab = await RawClient.OpenAsync(
                new(app.Urls.Single()),
                null,
                "https://xn--bcher-kva.example"
            );

            Assert.Equal("NoUser", (string?)(await tab.NextAsync("bye"))["code"]);
        });
    }
}
