using System.Net.Http.Headers;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Controller;
using ActorCluster.Gateway.Tests.Hosts;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>The switch of a controller over HTTP.</summary>
public sealed class SwitchEndpointTests : IAsyncLifetime
{
    private readonly MemoryControllers _controllers = new();
    private readonly HttpClient _http = new();
    private WebApplication? _app;

    public async ValueTask InitializeAsync()
    {
        _app = OperatorApp.Build(services => services.AddSingleton<IControllers>(_controllers));
        _app.MapClusterSwitch("operators");
        await _app.StartAsync();
        _http.BaseAddress = new Uri(_app.Urls.Single());
    }

    public async ValueTask DisposeAsync()
    {
        _http.Dispose();
        await _app!.DisposeAsync();
    }

    [Theory] // user | controller | body | type | status | reason
    [InlineData("operator", "report", """{"to":"node2","term":7}""", "application/json", 200, "")]
    [InlineData(
        "operator",
        "report",
        """{"to":"node3","term":7}""",
        "application/json",
        409,
        "node3 is not a live member."
    )]
    [InlineData("", "report", """{"to":"node2","term":7}""", "application/json", 401, "")]
    [InlineData("guest", "report", """{"to":"node2","term":7}""", "application/json", 403, "")]
    [InlineData(
        "operator",
        "repor",
        """{"to":"node2","term":7}""",
        "application/json",
        404,
        "'singletons' of /cluster/status names"
    )]
    [InlineData(
        "operator",
        "report",
        """{"to":"node2"}""",
        "application/json",
        400,
        "its term in 'singletons' of /cluster/status"
    )]
    [InlineData("operator", "report", """{"to":"node2","term":7,"force":true}""", "application/json", 400, "Send {")]
    [InlineData("operator", "report", "node2", "application/json", 400, "Send {")]
    [InlineData("operator", "report", """{"to":"node2","term":7}""", "text/plain", 415, "application/json")] // What a foreign page can send.
    public async Task Each_request_is_answered_with_what_is_the_case(
        string user,
        string name,
        string body,
        string type,
        int status,
        string reason
    )
    {
        var (code, answer, _) = await SwitchAsync(user, name, body, type);
        Assert.Equal(status, code);
        if (status is 401 or 403)
            return; // The application's own.
        Assert.Contains(reason, (string)JsonNode.Parse(answer)!["reason"]!, StringComparison.Ordinal);
        if (status == 200)
            Assert.Equal("""{"done":true,"term":8,"reason":""}""", answer);
    }

    [Fact]
    public async Task A_body_that_is_too_long_is_refused() =>
        Assert.Equal(
            400,
            (await SwitchAsync("operator", "report", $$"""{"to":"{{new string('x', 5_000)}}","term":7}""")).Status
        );

    [Fact]
    public async Task Of_more_than_sixteen_at_once_the_others_are_told_to_come_again()
    {
        var go = _controllers.HoldUp();
        var waiting = Enumerable
            .Range(0, 16)
            .Select(_ => SwitchAsync("operator", "report", """{"to":"node2","term":7}"""))
            .ToList();
        await Eventually.IsAsync(
            "all places are taken",
            () => _controllers.Waiting == 16,
            () => $"{_controllers.Waiting} wait"
        );

        var (status, said, retryAfter) = await SwitchAsync("operator", "report", """{"to":"node2","term":7}""");
        Assert.Equal((503, "10"), (status, retryAfter));
        Assert.Contains(
            "16 switches are already waiting on this node; this one was not started.",
            said,
            StringComparison.Ordinal
        );

        go.SetResult();
        Assert.All(await Task.WhenAll(waiting), w => Assert.Equal(200, w.Status));
        Assert.Equal(200, (await SwitchAsync("operator", "report", """{"to":"node2","term":7}""")).Status); // The places are free again.
    }

    [Fact]
    public async Task Without_authorization_the_route_is_not_mapped()
    {
        await using var app = OperatorApp.Build(
            services => services.AddSingleton<IControllers>(_controllers),
            withAuthorization: false
        );
        Assert.Contains(
            "AddAuthorization",
            Assert.Throws<InvalidOperationException>(() => app.MapClusterSwitch()).Message,
            StringComparison.Ordinal
        );
    }

    private async Task<(int Status, string Answer, string? RetryAfter)> SwitchAsync(
        string user,
        string name,
        string body,
        string type = "application/json"
    )
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/cluster/singletons/{name}/switch")
        {
            Content = new StringContent(body, Encoding.UTF8, type),
        };
        if (user.Length > 0)
            request.Headers.Authorization = new AuthenticationHeaderValue("Test", user);
        using var answer = await _http.SendAsync(request);
        return (
            (int)answer.StatusCode,
            await answer.Content.ReadAsStringAsync(),
            answer.Headers.RetryAfter?.ToString()
        );
    }
}
