using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.SignalR.Client;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Gateway.Tests;

public enum StreamTransport
{
    WebSocket,
    Sse,
    Hub,
}

/// <summary>One node with all three transports, and with a clock that the tests of a class move in turn.</summary>
public sealed class SubscriptionNode : IAsyncLifetime
{
    internal static readonly TimeSpan Retention = TimeSpan.FromDays(365);

    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(20);

    private readonly TempFolder _folder = new();
    private RealNode _node = null!;

    internal FakeTimeProvider Clock { get; } = new(DateTimeOffset.UtcNow);

    internal ChangingPolicy Policy { get; } = new();

    internal Uri Url => _node.Url;

    public async ValueTask InitializeAsync() =>
        _node = await RealNode.StartAsync(
            _folder,
            after: services =>
                services.AddSingleton<IRoomPolicy>(Policy).AddSignalR().AddJsonProtocol(TokenApp.WithReflection),
            clock: Clock,
            configure: options => options.Retention.JournalAge = Retention,
            map: app =>
            {
                app.MapClusterApi();
                app.MapClusterHub();
            }
        );

    public async ValueTask DisposeAsync()
    {
        await _node.DisposeAsync();
        _folder.Dispose();
    }

    internal T Get<T>()
        where T : notnull => _node.Get<T>();

    internal async Task<HubConnection> HubAsync(string user)
    {
        var hub = new HubConnectionBuilder()
            .WithUrl(new Uri(Url, $"/hubs/rooms?user={user}"), HttpTransportType.WebSockets)
            .AddJsonProtocol(TokenApp.WithReflection)
            .Build();
        await hub.StartAsync();
        return hub;
    }

    internal async Task<JsonNode> HttpAsync(string user, HttpMethod method, string route)
    {
        using var http = new HttpClient();
        using var request = new HttpRequestMessage(method, ApiUrl(user, route));
        using var response = await http.SendAsync(request);
        return JsonNode.Parse(await response.EnsureSuccessStatusCode().Content.ReadAsStringAsync())!;
    }

    /// <summary>
    /// Subscribes after a sequence number. Events read <c>item 4</c>, <c>skip 9</c> or <c>left Removed</c>.
    /// </summary>
    internal Subscription Subscribe(StreamTransport transport, string user, string kind, string name, long after)
    {
        var limit = new CancellationTokenSource(s_patience);
        var events = transport switch
        {
            StreamTransport.WebSocket => ByWebSocketAsync(user, $$"""{"{{kind}}":"{{name}}","after":{{after}}}"""),
            StreamTransport.Sse => BySseAsync(ApiUrl(user, $"{kind}s/{name}/events?after={after}"), limit.Token),
            _ => ByHubAsync(user, $$"""{"{{kind}}":"{{name}}","after":{{after}}}""", limit.Token),
        };
        return new Subscription(events.GetAsyncEnumerator(), limit);
    }

    private static string Describe(string name, JsonNode data) =>
        $"{name} {data["code"] ?? data["seq"] ?? data["after"]}";

    private static async IAsyncEnumerable<string> BySseAsync(Uri url, [EnumeratorCancellation] CancellationToken cancel)
    {
        using var http = new HttpClient(new SocketsHttpHandler { MaxResponseDrainSize = 0 });
        using var response = await http.GetAsync(url, HttpCompletionOption.ResponseHeadersRead, cancel);
        var body = await response.Content.ReadAsStreamAsync(cancel);
        if (!response.IsSuccessStatusCode)
        {
            yield return Describe("left", JsonNode.Parse(body)!);
            yield break;
        }
        await foreach (var sent in SseParser.Create(body).EnumerateAsync(cancel))
        {
            if (sent.EventType != "ready")
                yield return Describe(sent.EventType, JsonNode.Parse(sent.Data)!);
        }
    }

    private Uri ApiUrl(string user, string route) =>
        new(Url, $"/api/chat/{route}{(route.Contains('?') ? '&' : '?')}user={user}");

    private async IAsyncEnumerable<string> ByWebSocketAsync(string user, string room)
    {
        await using var client = await RawClient.GreetAsync(Url, user, $$"""{"op":"hello","v":1,"rooms":[{{room}}]}""");
        while (await client.NextAsync() is { } frame)
        {
            if ((string)frame["op"]! is "skip" or "rewind" or "left")
                yield return Describe((string)frame["op"]!, frame);
            foreach (var item in frame["items"]?.AsArray() ?? [])
                yield return Describe("item", item!);
        }
    }

    private async IAsyncEnumerable<string> ByHubAsync(
        string user,
        string fields,
        [EnumeratorCancellation] CancellationToken cancel
    )
    {
        await using var hub = await HubAsync(user);
        await foreach (var sent in hub.StreamAsync<JsonElement>("Listen", fields, cancel))
        {
            var name = sent.GetProperty("event").GetString()!;
            if (name != "ready")
                yield return Describe(name, JsonNode.Parse(sent.GetProperty("data").GetRawText())!);
        }
    }

    /// <summary>It connects when the first event is asked for.</summary>
    internal sealed class Subscription(IAsyncEnumerator<string> events, CancellationTokenSource limit)
        : IAsyncDisposable
    {
        public async Task<string> NextAsync(int count = 1)
        {
            List<string> taken = [];
            while (taken.Count < count && await events.MoveNextAsync())
                taken.Add(events.Current);
            return string.Join(", ", taken);
        }

        public async ValueTask DisposeAsync()
        {
            await events.DisposeAsync();
            limit.Dispose();
        }
    }
}
