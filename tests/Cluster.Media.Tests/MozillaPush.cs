using System.Buffers.Text;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Tests;

/// <summary>A mock of Mozilla's push service for one Firefox, which keeps a WebSocket to it.</summary>
internal sealed class MozillaPush : IAsyncDisposable
{
    public const string Url = "http://127.0.0.1:8070";
    public const string Preferences = """
        user_pref("remote.prefs.recommended", false);
        user_pref("dom.push.serverURL", "ws://127.0.0.1:8070/");
        user_pref("dom.push.testing.allowInsecureServerURL", true);
        user_pref("dom.push.testing.ignorePermission", true);
        user_pref("permissions.default.desktop-notification", 1);
        user_pref("alerts.useSystemBackend", false);
        """;

    private readonly SemaphoreSlim _sending = new(1);
    private readonly WebApplication _app;
    private WebSocket? _browser;
    private int _pushes;

    public MozillaPush()
    {
        var builder = WebApplication.CreateSlimBuilder([$"--urls={Url}"]);
        builder.Logging.ClearProviders();
        _app = builder.Build();
        _app.UseWebSockets()
            .Run(context => context.WebSockets.IsWebSocketRequest ? ServeAsync(context) : PushAsync(context));
    }

    public int Pushes => _pushes;

    /// <summary>How many of them Firefox has decrypted and handed to the service worker.</summary>
    public int Delivered { get; private set; }

    public int Subscriptions { get; private set; }

    public Task StartAsync() => _app.StartAsync();

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task ServeAsync(HttpContext context)
    {
        _browser = await context.WebSockets.AcceptWebSocketAsync("push-notification");
        while (true)
        {
            await using var message = WebSocketStream.CreateReadableMessageStream(_browser);
            var frame = (await JsonNode.ParseAsync(message))!.AsObject();
            var type = (string?)frame["messageType"];
            Delivered += type == "ack" && (int?)frame["updates"]![0]!["code"] == 100 ? 1 : 0;
            Subscriptions += type switch
            {
                "register" => 1,
                "unregister" => -1,
                _ => 0,
            };
            if (type is not ("hello" or "register" or "unregister"))
                continue;
            frame["status"] = 200;
            frame["uaid"] = "0123456789abcdef0123456789abcdef";
            frame["pushEndpoint"] = $"{Url}/{frame["channelID"]}";
            await SendAsync(frame);
        }
    }

    private async Task PushAsync(HttpContext context)
    {
        using var body = new MemoryStream();
        await context.Request.Body.CopyToAsync(body);
        await SendAsync(
            new()
            {
                ["messageType"] = "notification",
                ["channelID"] = context.Request.Path.Value![1..],
                ["version"] = $"{Interlocked.Increment(ref _pushes)}",
                ["data"] = Base64Url.EncodeToString(body.ToArray()),
                ["headers"] = new JsonObject { ["encoding"] = $"{context.Request.Headers.ContentEncoding}" },
            }
        );
        context.Response.StatusCode = StatusCodes.Status201Created;
    }

    private async Task SendAsync(JsonObject frame)
    {
        await _sending.WaitAsync();
        await _browser!.SendAsync(
            Encoding.UTF8.GetBytes(frame.ToJsonString()),
            WebSocketMessageType.Text,
            true,
            default
        );
        _sending.Release();
    }
}
