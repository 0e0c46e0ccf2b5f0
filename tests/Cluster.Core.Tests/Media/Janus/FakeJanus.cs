using System.Collections.Concurrent;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Tests.Media.Janus;

/// <summary>Speaks Janus's protocol on two Unix sockets, as well or as badly as a test wants.</summary>
internal sealed class FakeJanus : IAsyncDisposable
{
    public const long Session = 11;

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("fake-janus-");
    private readonly CancellationTokenSource _stop = new();
    private readonly List<Socket> _listeners = [];
    private readonly ConcurrentQueue<WebSocket> _clients = new();
    private long _number = Session;

    public FakeJanus() => Listen();

    /// <summary>What was asked, in order, by its name.</summary>
    public ConcurrentQueue<string> Asked { get; } = new();

    /// <summary>
    /// Messages for a request in place of the usual answer; <c>$T</c> stands for its transaction. Null: the usual one.
    /// </summary>
    public Func<string, JsonObject, string[]?> Script { get; set; } = (_, _) => null;

    /// <summary>A media server that uses this Janus.</summary>
    public JanusMediaServer Server() =>
        new(new MediaOptions { Sockets = _folder.FullName, Secret = "secret" }, "unused", NullLogger.Instance);

    /// <summary>Says something that was not asked for.</summary>
    public async Task SayAsync(string message)
    {
        foreach (var client in _clients)
            await client.SendAsync(Encoding.UTF8.GetBytes(message), WebSocketMessageType.Text, true, _stop.Token);
    }

    /// <summary>Is gone, as a killed one is.</summary>
    public void Die()
    {
        foreach (var listener in _listeners)
            listener.Dispose();
        _listeners.Clear();
        while (_clients.TryDequeue(out var client))
            client.Abort();
        foreach (var socket in _folder.GetFiles())
            socket.Delete();
    }

    public void Listen()
    {
        foreach (var name in (string[])["client.sock", "admin.sock"])
        {
            var listener = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
            listener.Bind(new UnixDomainSocketEndPoint(Path.Combine(_folder.FullName, name)));
            listener.Listen();
            _listeners.Add(listener);
            _ = AcceptAsync(listener, name == "client.sock");
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        Die();
        _folder.Remove();
    }

    private async Task AcceptAsync(Socket listener, bool isClient)
    {
        try
        {
            while (true)
                _ = ServeAsync(new NetworkStream(await listener.AcceptAsync(_stop.Token), ownsSocket: true), isClient);
        }
        catch (Exception cause) when (cause is OperationCanceledException or SocketException or ObjectDisposedException)
        {
            // It is over.
        }
    }

    private async Task ServeAsync(NetworkStream stream, bool isClient)
    {
        try
        {
            using var socket = await WelcomeAsync(stream);
            if (isClient)
                _clients.Enqueue(socket);
            var buffer = new byte[256 * 1024];
            while (true)
            {
                var length = 0;
                ValueWebSocketReceiveResult read;
                do
                {
                    read = await socket.ReceiveAsync(buffer.AsMemory(length), _stop.Token);
                    length += read.Count;
                } while (!read.EndOfMessage);
                if (read.MessageType == WebSocketMessageType.Close)
                    return;
                foreach (var answer in Answers(JsonNode.Parse(buffer.AsSpan(0, length))!.AsObject()))
                    await socket.SendAsync(
                        Encoding.UTF8.GetBytes(answer),
                        WebSocketMessageType.Text,
                        true,
                        _stop.Token
                    );
            }
        }
        catch (Exception cause)
            when (cause is OperationCanceledException or WebSocketException or IOException or ObjectDisposedException)
        {
            // It is over.
        }
    }

    private IEnumerable<string> Answers(JsonObject request)
    {
        var body = (request["body"] ?? request["request"])?.AsObject();
        var name = (string?)body?["request"] ?? (string)request["janus"]!;
        if (name != "list")
            Asked.Enqueue(name);
        return (Script(name, request) ?? Usual(name, request)).Select(a =>
            a.Replace("$T", (string)request["transaction"]!, StringComparison.Ordinal)
        );
    }

    private string[] Usual(string name, JsonObject request) =>
        (string)request["janus"]! switch
        {
            "create" =>
            [
                $$$"""{"janus":"success","transaction":"$T","data":{"id":{{{Interlocked.Increment(ref _number)}}}}}""",
            ],
            "attach" =>
            [
                $$$"""{"janus":"success","transaction":"$T","session_id":{{{request["session_id"]}}},"data":{"id":{{{Interlocked.Increment(ref _number)}}}}}""",
            ],
            "message_plugin" =>
            [
                """{"janus":"success","transaction":"$T","response":{"videoroom":"success","participants":[]}}""",
            ],
            "message" =>
            [
                $$"""{"janus":"ack","transaction":"$T","session_id":{{request["session_id"]}}}""",
                Event(request, name),
            ],
            _ => [$$"""{"janus":"ack","transaction":"$T","session_id":{{request["session_id"]}}}"""],
        };

    /// <summary>An event that answers a request of a person or the room.</summary>
    public static string Event(
        JsonObject request,
        string sdp,
        string data = """{"videoroom":"event"}""",
        long? session = null
    ) =>
        $$$"""{"janus":"event","transaction":"$T","session_id":{{{session ?? (long)request["session_id"]!}}},"sender":{{{request["handle_id"]}}},"plugindata":{"data":{{{data}}}},"jsep":{"sdp":"{{{sdp}}}"}}""";

    private static async Task<WebSocket> WelcomeAsync(NetworkStream stream)
    {
        var request = new StringBuilder();
        var one = new byte[1];
        while (!request.ToString().EndsWith("\r\n\r\n", StringComparison.Ordinal) && await stream.ReadAsync(one) > 0)
            request.Append((char)one[0]);
        string Header(string name) =>
            request
                .ToString()
                .Split("\r\n")
                .First(l => l.StartsWith(name + ":", StringComparison.OrdinalIgnoreCase))[(name.Length + 1)..]
                .Trim();
        var accept = Convert.ToBase64String(
            SHA1.HashData(Encoding.ASCII.GetBytes(Header("Sec-WebSocket-Key") + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"))
        );
        var protocol = Header("Sec-WebSocket-Protocol");
        await stream.WriteAsync(
            Encoding.ASCII.GetBytes(
                $"HTTP/1.1 101 Switching Protocols\r\nUpgrade: websocket\r\nConnection: Upgrade\r\nSec-WebSocket-Accept: {accept}\r\nSec-WebSocket-Protocol: {protocol}\r\n\r\n"
            )
        );
        return WebSocket.CreateFromStream(stream, isServer: true, protocol, Timeout.InfiniteTimeSpan);
    }
}
