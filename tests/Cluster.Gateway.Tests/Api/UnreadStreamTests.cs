using System.Net.WebSockets;
using System.Text;
using ActorCluster.ChatRooms;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway.Tests;

/// <summary>The node's buffer budget also holds for server-sent events and the hub.</summary>
public sealed class UnreadStreamTests
{
    /// <summary>Each holds a hundred long messages, which is a seventh of the budget.</summary>
    private const int Listeners = 12;

    [Theory]
    [InlineData("events")]
    [InlineData("hub")]
    public async Task Listeners_that_do_not_read_are_dropped(string transport)
    {
        using var folder = new TempFolder();
        await using var node = await RealNode.StartAsync(
            folder,
            after: services => services.AddSignalR().AddJsonProtocol(TokenApp.WithReflection),
            map: app =>
            {
                app.MapClusterApi();
                app.MapClusterHub();
            },
            configure: options => options.Limits.BufferedMegabytes = 16
        );
        var rooms = node.Get<IChatRooms>();
        var users = Enumerable.Range(0, Listeners).Select(number => $"eve{number}").ToList();
        await Task.WhenAll(users.Select(user => rooms.JoinAsync("r", user)));
        await Parallel.ForAsync(0, 400, async (_, _) => await rooms.SayAsync("r", users[0], new string('€', 8_000)));
        using var http = new HttpClient { BaseAddress = node.Url };
        List<IDisposable> listeners = [];

        foreach (var user in users)
            listeners.Add(
                transport == "hub" ? await ListenToHubAsync(node.Url, user) : await ListenToEventsAsync(http, user)
            );

        var streams = node.Get<ClusterGateway>().Streams;
        await Eventually.IsAsync(
            "some are dropped, before the send timeout would end all",
            () => streams.Credentials.Count() is > 2 and < 8,
            () => $"{streams.Credentials.Count()} are left"
        );
        listeners.ForEach(listener => listener.Dispose());
        var budget = node.Get<ClusterGateway>().Buffers;
        await Eventually.IsAsync("nothing is counted", () => budget.Bytes == 0, () => $"{budget.Bytes} bytes");
    }

    private static async Task<IDisposable> ListenToEventsAsync(HttpClient http, string user) =>
        await http.GetAsync($"api/chat/rooms/r/events?after=0&user={user}", HttpCompletionOption.ResponseHeadersRead);

    private static async Task<IDisposable> ListenToHubAsync(Uri node, string user)
    {
        var socket = new ClientWebSocket();
        await socket.ConnectAsync(new Uri($"ws://{node.Authority}/hubs/rooms?user={user}"), default);
        await SendAsync("""{"protocol":"json","version":1}""");
        await socket.ReceiveAsync(new byte[100], default);
        await SendAsync("""{"type":4,"invocationId":"1","target":"Listen","arguments":[{"room":"r","after":0}]}""");
        var start = new byte[300];
        await socket.ReceiveAsync(start, default);
        Assert.StartsWith("""{"type":2,""", Encoding.UTF8.GetString(start), StringComparison.Ordinal);
        return socket;

        Task SendAsync(string message) =>
            socket.SendAsync(Encoding.UTF8.GetBytes(message + '\u001e'), WebSocketMessageType.Text, true, default);
    }
}
