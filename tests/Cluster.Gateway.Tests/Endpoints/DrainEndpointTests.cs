using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Gateway.Tests.Hosts;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>Orders to empty a node over HTTP.</summary>
public sealed class DrainEndpointTests : IAsyncLifetime, IDrains
{
    private readonly List<string> _orders = [];
    private readonly HttpClient _http = new();
    private WebApplication? _app;

    public async ValueTask InitializeAsync()
    {
        _app = OperatorApp.Build(services => services.AddSingleton<IDrains>(this));
        _app.MapClusterDrain("operators");
        await _app.StartAsync();
        _http.BaseAddress = new Uri(_app.Urls.Single());
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _app!.DisposeAsync();
    }

    [Theory] // method | user | node | body | type | status | order
    [InlineData("POST", "operator", "node2", "{}", "application/json", 200, "node2 within 0")]
    [InlineData("POST", "operator", "node2", """{"within":90}""", "application/json", 200, "node2 within 90")]
    [InlineData("DELETE", "operator", "node2", "", "text/plain", 200, "node2 back")]
    [InlineData("POST", "operator", "node9", "{}", "application/json", 409, "")]
    [InlineData("POST", "operator", "node2", """{"within":-1}""", "application/json", 400, "")]
    [InlineData("POST", "operator", "node2", """{"within":1e9}""", "application/json", 400, "")]
    [InlineData("POST", "operator", "node2", """{"in":90}""", "application/json", 400, "")]
    [InlineData("POST", "operator", "node2", "", "application/json", 400, "")]
    [InlineData("POST", "operator", "node2", "{}", "text/plain", 415, "")] // What a foreign page can send.
    [InlineData("POST", "guest", "node2", "{}", "application/json", 403, "")]
    [InlineData("DELETE", "", "node2", "", "text/plain", 401, "")]
    public async Task Each_order_is_written_down_or_refused_with_the_reason(
        string method,
        string user,
        string node,
        string body,
        string type,
        int status,
        string order
    )
    {
        using var request = new HttpRequestMessage(new HttpMethod(method), $"/cluster/nodes/{node}/drain")
        {
            Content = new StringContent(body, Encoding.UTF8, type),
        };
        if (user.Length > 0)
            request.Headers.Authorization = new AuthenticationHeaderValue("Test", user);
        using var answer = await _http.SendAsync(request);

        Assert.Equal(status, (int)answer.StatusCode);
        Assert.Equal(order, string.Join(' ', _orders));
        if (status is 401 or 403)
            return; // The application's own.
        var said = JsonNode.Parse(await answer.Content.ReadAsStringAsync())!;
        Assert.Equal(status == 200, (bool)said["done"]!);
        Assert.Equal(status == 200, (string)said["reason"]! == "");
    }

    Task<DrainAnswer> IDrains.DrainAsync(string node, TimeSpan within, CancellationToken cancel) =>
        OrderAsync(node, $"{node} within {within.TotalSeconds}");

    Task<DrainAnswer> IDrains.TakeBackAsync(string node, CancellationToken cancel) => OrderAsync(node, $"{node} back");

    private Task<DrainAnswer> OrderAsync(string node, string order)
    {
        if (node == "node9")
            return Task.FromResult(new DrainAnswer(false, "node9 is not a live member."));
        _orders.Add(order);
        return Task.FromResult(new DrainAnswer(true, ""));
    }
}
