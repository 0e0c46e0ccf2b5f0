using System.Collections.Concurrent;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorCluster.Bench.Chat;

/// <summary>One user who opens connections without end, and makes the node hold as much as possible for each.</summary>
internal sealed class GreedyUser(Uri node) : IDisposable
{
    private const string Name = "eve";
    private const string Room = "long";
    private const int OpenedAtOnce = 4;

    /// <summary>Far more than the node keeps, and fewer than a process may open.</summary>
    private const int HeldMax = 10_000;
    private const int StreamsPerRoom = 200;

    private static readonly string s_text = new('x', 8_000);
    private static readonly byte[] s_unfinishedHello = new byte[1_000_000];

    private readonly ConcurrentQueue<IDisposable> _held = [];
    private int _connections;

    public enum Way
    {
        /// <summary>Asks for full pages of history, and reads none.</summary>
        History,

        /// <summary>Sends a megabyte of a hello, and never its end.</summary>
        Hellos,

        /// <summary>Opens streamed messages of the greatest length, and ends none.</summary>
        Streams,
    }

    public int Connections => _connections;

    /// <summary>Fills a room with long messages.</summary>
    public static async Task<GreedyUser> PrepareAsync(Uri node)
    {
        using var socket = await Dialect.Ours.ConnectAsync(node, Name, Room).ConfigureAwait(false);
        for (var id = 2; id < 200; id++)
            await AskAsync(socket, Dialect.Ours.Say(id, Room, s_text), default).ConfigureAwait(false);
        return new GreedyUser(node);
    }

    public async Task FloodAsync(Way way, TimeSpan duration)
    {
        using var end = new CancellationTokenSource(duration);
        await Task.WhenAll(Enumerable.Range(0, OpenedAtOnce).Select(_ => OpenUntilAsync(way, end.Token)))
            .ConfigureAwait(false);
    }

    public void Dispose()
    {
        foreach (var connection in _held)
            connection.Dispose();
    }

    private static ValueTask SendAsync(WebSocket socket, string frame, CancellationToken end) =>
        socket.SendAsync(Encoding.UTF8.GetBytes(frame).AsMemory(), WebSocketMessageType.Text, true, end);

    /// <summary>Sends a command, and returns its reply; an empty text if it is rejected.</summary>
    private static async Task<string> AskAsync(WebSocket socket, string command, CancellationToken end)
    {
        await SendAsync(socket, command, end).ConfigureAwait(false);
        for (var buffer = new byte[64_000]; ; )
        {
            var received = await socket.ReceiveAsync(buffer, end).ConfigureAwait(false);
            var start = Encoding.UTF8.GetString(buffer, 0, Math.Min(received.Count, 200));
            if (start.Contains("\"op\":\"ok\"", StringComparison.Ordinal))
                return start;
            if (start.Contains("\"op\":\"err\"", StringComparison.Ordinal))
                return "";
        }
    }

    private async Task OpenUntilAsync(Way way, CancellationToken end)
    {
        while (!end.IsCancellationRequested)
        {
            var number = Interlocked.Increment(ref _connections);
            try
            {
                await (
                    way switch
                    {
                        Way.History => AskForHistoryAsync(end),
                        Way.Hellos => BeginHelloAsync(end),
                        _ => OpenStreamsAsync($"streams{number}", end),
                    }
                ).ConfigureAwait(false);
            }
            catch (Exception cause) when (cause is WebSocketException or OperationCanceledException)
            {
                // The node has dropped this connection, or the time is over.
            }
        }
    }

    private void Hold(WebSocket socket)
    {
        _held.Enqueue(socket);
        if (_held.Count > HeldMax && _held.TryDequeue(out var oldest))
            oldest.Dispose();
    }

    private async Task<WebSocket> JoinAsync(string room)
    {
        var socket = await Dialect.Ours.ConnectAsync(node, Name, room).ConfigureAwait(false);
        Hold(socket);
        return socket;
    }

    private async Task AskForHistoryAsync(CancellationToken end)
    {
        var socket = await JoinAsync(Room).ConfigureAwait(false);
        for (var id = 2; id < 120; id++)
        {
            var query = $$"""{"op":"cmd","id":{{id}},"cmd":"history","room":"{{Room}}","after":0,"limit":100}""";
            await SendAsync(socket, query, end).ConfigureAwait(false);
        }
    }

    private async Task BeginHelloAsync(CancellationToken end)
    {
        var socket = new ClientWebSocket();
        Hold(socket);
        await socket.ConnectAsync(new Uri($"ws://{node.Authority}/ws?user={Name}"), end).ConfigureAwait(false);
        await socket.SendAsync(s_unfinishedHello, WebSocketMessageType.Text, false, end).ConfigureAwait(false);
    }

    private async Task OpenStreamsAsync(string room, CancellationToken end)
    {
        var socket = await JoinAsync(room).ConfigureAwait(false);
        var id = 1;
        for (var opened = 0; opened < StreamsPerRoom; opened++)
        {
            var reply = await CommandAsync("say", "\"streamed\":true").ConfigureAwait(false);
            for (var piece = 1; piece < 4 && reply.Length > 0; piece++)
            {
                var seq = JsonNode.Parse(reply)!["seq"];
                await CommandAsync("append", $"\"seq\":{seq},\"piece\":{piece}").ConfigureAwait(false);
            }
        }

        Task<string> CommandAsync(string name, string fields) =>
            AskAsync(
                socket,
                $$"""{"op":"cmd","id":{{++id}},"cmd":"{{name}}","room":"{{room}}","text":"{{s_text}}",{{fields}}}""",
                end
            );
    }
}
