using System.Diagnostics;
using System.Net.WebSockets;
using System.Text;
using System.Text.Json;
using System.Threading.Channels;

namespace ActorCluster.Bench.Office;

/// <summary>A <see cref="Page"/> with its WebSocket. It fails over as the client libraries do. Thread-safe.</summary>
internal sealed class Device : IDisposable
{
    private readonly Lock _lock = new();
    private readonly Page _page;
    private readonly string _user;
    private readonly IReadOnlyList<Uri> _nodes;
    private Channel<string>? _outgoing;
    private ClientWebSocket? _socket;
    private volatile bool _isDisposed;
    private volatile bool _staysOnItsNode;
    private bool _hasFailedOver;
    private long _listedAt;
    private long _streamedAt;

    public Device(string user, IReadOnlyList<string> watched, IReadOnlyList<Uri> nodes, int node)
    {
        _page = new Page(watched, frame =>
        {
            Sent?.Invoke(frame);
            _outgoing?.Writer.TryWrite(frame);
        });
        _user = user;
        _nodes = nodes;
        Node = node;
    }

    /// <summary>Called with each frame that it sends.</summary>
    public Action<string>? Sent { get; init; }

    /// <summary>The cookie that signs it in; null if its user's name in the URL does.</summary>
    public string? Cookie { get; set; }

    public string User => _user;

    public int Node { get; private set; }

    /// <summary>The frames that it has received.</summary>
    public long Frames { get; private set; }

    /// <summary>Why it has stopped; null while it runs.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>When it had its list and its open room again after the last fail-over; null before that.</summary>
    public long? ReturnedAt =>
        Use(_ => _listedAt > 0 && _streamedAt > 0 ? Math.Max(_listedAt, _streamedAt) : (long?)null);

    public void Start() => _ = RunAsync();

    public void Use(Action<Page> act)
    {
        lock (_lock)
            act(_page);
    }

    public T Use<T>(Func<Page, T> read)
    {
        lock (_lock)
            return read(_page);
    }

    /// <summary>Drops the connection, as a change of network does, and connects to the same node again.</summary>
    public void Reconnect()
    {
        _staysOnItsNode = true;
        _socket?.Abort();
    }

    public void Dispose()
    {
        _isDisposed = true;
        _socket?.Abort();
    }

    private static bool IsOfTheConnection(Exception cause) =>
        cause is WebSocketException or OperationCanceledException or ObjectDisposedException or IOException;

    private static async Task SendAllAsync(WebSocket socket, ChannelReader<string> frames)
    {
        await foreach (var frame in frames.ReadAllAsync().ConfigureAwait(false))
            await socket
                .SendAsync(Encoding.UTF8.GetBytes(frame).AsMemory(), WebSocketMessageType.Text, true, default)
                .ConfigureAwait(false);
    }

    private async Task RunAsync()
    {
        while (!_isDisposed)
        {
            try
            {
                await ServeAsync().ConfigureAwait(false);
            }
            catch (Exception cause)
            {
                if (!IsOfTheConnection(cause))
                {
                    Failure = cause;
                    return;
                }
            }

            Use(page => page.Disconnected());
            _outgoing?.Writer.TryComplete();
            var failsOver = !_staysOnItsNode;
            _staysOnItsNode = false;
            if (!failsOver)
                continue;
            _listedAt = _streamedAt = 0;
            _hasFailedOver = true;
            Node = (Node + 1 + Random.Shared.Next(_nodes.Count - 1)) % _nodes.Count;
            await Task.Delay(Random.Shared.Next(_page.SpreadMs + 1)).ConfigureAwait(false);
        }
    }

    private async Task ServeAsync()
    {
        using var socket = _socket = new ClientWebSocket();
        socket.Options.KeepAliveInterval = TimeSpan.Zero; // A browser sends no pings.
        socket.Options.SetRequestHeader("Cookie", Cookie);
        await socket
            .ConnectAsync(new Uri($"ws://{_nodes[Node].Authority}/ws?user={_user}"), default)
            .ConfigureAwait(false);
        var outgoing = Channel.CreateUnbounded<string>(
            new() { SingleReader = true, AllowSynchronousContinuations = true }
        );
        _ = SendAllAsync(socket, outgoing.Reader); // If it fails, so does the next receive.
        Use(page =>
        {
            _outgoing = outgoing;
            page.Connected();
            if (_hasFailedOver)
                page.ConfirmOpenRoom(() => _streamedAt = Stopwatch.GetTimestamp());
            _hasFailedOver = false;
        });

        Action listed = () => _listedAt = _listedAt > 0 ? _listedAt : Stopwatch.GetTimestamp();
        var buffer = new byte[4_096];
        for (var length = 0; ; )
        {
            if (length == buffer.Length)
                Array.Resize(ref buffer, 2 * length);
            var part = await socket.ReceiveAsync(buffer.AsMemory(length), default).ConfigureAwait(false);
            if (part.MessageType == WebSocketMessageType.Close)
                return;
            length += part.Count;
            if (!part.EndOfMessage)
                continue;
            using var frame = JsonDocument.Parse(buffer.AsMemory(0, length));
            lock (_lock)
                _page.Receive(frame.RootElement, listed);
            Frames++;
            length = 0;
        }
    }
}
