using System.Net.Http.Headers;
using System.Security.Claims;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.Hosting;
using Akka.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.SignalR;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Gateway.Tests.Authorization;

/// <summary>
/// One node with all transports, which validates its scopes. A user signs in as <c>id</c> or <c>id/role</c>, and the
/// part of the id before a dot is their claim <c>tenant</c>.
/// </summary>
public abstract class PolicyApp : IAsyncLifetime
{
    private readonly TempFolder _folder = new();
    private WebApplication _app = null!;

    internal Uri Url => new(_app.Urls.Single());

    public async ValueTask InitializeAsync()
    {
        var builder = WebApplication.CreateSlimBuilder(
            new WebApplicationOptions { EnvironmentName = Environments.Development }
        );
        builder.WebHost.UseUrls($"http://127.0.0.1:{TestPorts.Next()}");
        builder.Logging.ClearProviders();
        builder.Services.AddClusterGateway(gateway => gateway.ListsPublicRooms = gateway.AllowsGuests = true);
        builder.Services.AddSignalR().AddJsonProtocol(TokenApp.WithReflection);
        builder.Services.AddAkka("collab", akka =>
            akka.WithClusterNode(builder.Configuration.GetSection("Cluster"), options =>
                {
                    options.Secret = "only for tests";
                    options.Data = _folder.At("node");
                    options.Store.Sqlite = _folder.At("cluster.db");
                    SetLimits(options.Limits);
                })
                .WithPresence()
                .WithChatRooms()
                .WithConferences()
        );
        Register(builder.Services);
        _app = builder.Build();
        _app.Use(
            (context, next) =>
            {
                if ($"{context.Request.Query["user"]}{context.Request.Headers["X-User"]}" is { Length: > 0 } user)
                    context.User = PrincipalOf(user);
                return next(context);
            }
        );
        _app.MapClusterGateway("/ws");
        _app.MapClusterApi();
        _app.MapClusterHub();
        await _app.StartAsync();
        await Eventually.IsAsync(
            "the node is ready",
            () => Get<IGatewayNode>().Readiness.IsReady,
            () => $"{Get<IGatewayNode>().Readiness}"
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _app.StopAsync();
        await _app.DisposeAsync();
        _folder.Dispose();
        GC.SuppressFinalize(this);
    }

    internal T Get<T>()
        where T : notnull => _app.Services.GetRequiredService<T>();

    /// <summary>Sends a request such as <c>PUT rooms/a/members/me</c>, and returns the body of its answer.</summary>
    internal async Task<JsonNode> HttpAsync(string user, string request, string? body = null, string? key = null)
    {
        using var http = new HttpClient();
        var parts = request.Split(' ');
        using var sent = new HttpRequestMessage(new HttpMethod(parts[0]), new Uri(Url, $"/api/chat/{parts[1]}"));
        sent.Headers.Add("X-User", user);
        if (key is not null)
            sent.Headers.Add("Idempotency-Key", key);
        if (parts[0] == "POST")
            body ??= "{}";
        if (body is not null)
            sent.Content = new StringContent(body, Encoding.UTF8, new MediaTypeHeaderValue("application/json"));
        using var answer = await http.SendAsync(sent);
        var text = await answer.Content.ReadAsStringAsync();
        return text.Length > 0 ? JsonNode.Parse(text)!
            : answer.IsSuccessStatusCode ? new JsonObject()
            : new JsonObject { ["code"] = $"{answer.StatusCode}" };
    }

    /// <summary>The error code of an HTTP request, or <c>ok</c>.</summary>
    internal async Task<string> CodeAsync(string user, string request, string? body = null) =>
        CodeOf(await HttpAsync(user, request, body));

    /// <summary>The outcome of a command on a new WebSocket, as <see cref="CodeAsync"/> has it.</summary>
    internal async Task<string> SocketAsync(string user, string command, string fields)
    {
        await using var socket = await RawClient.GreetAsync(Url, user);
        return CodeOf(await socket.AskAsync(1, $"\"cmd\":\"{command}\",{fields}"));
    }

    /// <summary>The outcome of a command on a new connection to the hub, as <see cref="CodeAsync"/> has it.</summary>
    internal async Task<string> HubAsync(string user, string command, string fields)
    {
        await using var hub = new HubConnectionBuilder()
            .WithUrl(new Uri(Url, "/hubs/rooms"), http => http.Headers["X-User"] = user)
            .AddJsonProtocol(TokenApp.WithReflection)
            .Build();
        await hub.StartAsync();
        try
        {
            await hub.InvokeAsync<JsonElement>("Command", command, JsonElement.Parse($"{{{fields}}}"));
            return "ok";
        }
        catch (HubException rejected)
        {
            return rejected.Message.Split("HubException: ")[^1].Split(':')[0];
        }
    }

    private protected abstract void Register(IServiceCollection services);

    private protected virtual void SetLimits(LimitOptions limits) { }

    private static string CodeOf(JsonNode answer) =>
        (string?)answer["code"] is { } code ? code + ((bool?)answer["retry"] == true ? " (retry)" : "") : "ok";

    private static ClaimsPrincipal PrincipalOf(string user)
    {
        var parts = user.Split('/');
        Claim[] claims =
        [
            new(ClaimTypes.Name, parts[0]),
            new("tenant", parts[0].Split('.')[0]),
            .. parts[1..].Select(role => new Claim(ClaimTypes.Role, role)),
        ];
        return new ClaimsPrincipal(new ClaimsIdentity(claims, "test"));
    }
}
