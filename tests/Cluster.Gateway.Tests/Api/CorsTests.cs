using System.Net;
using System.Security.Claims;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Commands;
using ActorCluster.Diagnosis;
using ActorCluster.Gateway.Tests.Hosts;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authentication.BearerToken;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway.Tests;

/// <summary>The steps of docs/http-api.md, "Cross-site requests".</summary>
public sealed class CorsTests
{
    private const string Origin = "https://app.example.com";

    [Fact]
    public async Task A_page_of_a_listed_origin_passes_the_preflight_and_can_read_when_to_retry()
    {
        var host = new MemoryHost("node1", new MemoryCluster()) { Origins = [Origin] };
        await using var app = Build(host);
        await app.StartAsync();
        using var http = new HttpClient
        {
            BaseAddress = new Uri($"{app.Urls.Single()}/api/chat/"),
            DefaultRequestHeaders = { { "Origin", Origin } },
        };
        using var asking = new HttpRequestMessage(HttpMethod.Options, "rooms/lobby/members/me")
        {
            Headers =
            {
                { "Access-Control-Request-Method", "PUT" },
                { "Access-Control-Request-Headers", "authorization,idempotency-key" },
            },
        };

        using var preflight = await http.SendAsync(asking);
        using var anonymous = await http.PutAsync("rooms/lobby/members/me", null);
        http.DefaultRequestHeaders.Authorization = new("Bearer", TokenOf(app));
        using var joined = await http.PutAsync("rooms/lobby/members/me", null);
        host.Readiness = new NodeReadiness(false, "the node is stopping");
        using var later = await http.PutAsync("rooms/lobby/members/me", null);

        HttpResponseMessage[] answers = [preflight, anonymous, joined, later];
        Assert.Equal(
            [
                HttpStatusCode.NoContent,
                HttpStatusCode.Unauthorized,
                HttpStatusCode.OK,
                HttpStatusCode.ServiceUnavailable,
            ],
            answers.Select(answer => answer.StatusCode)
        );
        Assert.All(answers, answer => Assert.Equal([Origin], answer.Headers.GetValues("Access-Control-Allow-Origin")));
        Assert.Equal(["Retry-After"], later.Headers.GetValues("Access-Control-Expose-Headers"));
        Assert.Equal(TimeSpan.FromSeconds(1), later.Headers.RetryAfter?.Delta);
        Assert.Equal(1_000, (int?)JsonNode.Parse(await later.Content.ReadAsStringAsync())!["afterMs"]);
    }

    private static WebApplication Build(MemoryHost host)
    {
        var builder = WebApplication.CreateSlimBuilder();
        builder.WebHost.UseUrls("http://127.0.0.1:0");
        builder.Logging.ClearProviders();
        builder.Services.AddSingleton<IChatHost>(host).AddSingleton<IGatewayNode>(host);
        builder.Services.AddSingleton<ClusterGateway>().AddSingleton<ApiLimits>();
        builder.Services.AddAuthorization().AddAuthentication().AddBearerToken();
        builder.Services.AddDataProtection().UseEphemeralDataProtectionProvider();
        builder.Services.AddCors(cors =>
            cors.AddPolicy("pages", policy =>
                policy.WithOrigins(Origin).AllowAnyMethod().AllowAnyHeader().AllowCredentials()
            )
        );
        var app = builder.Build();
        app.UseCors();
        app.UseAuthentication();
        app.UseAuthorization();
        app.MapClusterApi().RequireCors("pages").RequireAuthorization();
        return app;
    }

    private static string TokenOf(WebApplication app)
    {
        const string Scheme = BearerTokenDefaults.AuthenticationScheme;
        var user = new ClaimsPrincipal(new ClaimsIdentity([new(ClaimTypes.Name, "ann")], "test"));
        var ticket = new AuthenticationTicket(user, new() { ExpiresUtc = DateTimeOffset.UtcNow.AddHours(1) }, Scheme);
        return app
            .Services.GetRequiredService<IOptionsMonitor<BearerTokenOptions>>()
            .Get(Scheme)
            .BearerTokenProtector.Protect(ticket);
    }
}
