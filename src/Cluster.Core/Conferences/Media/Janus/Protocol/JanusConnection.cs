using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>
/// A WebSocket connection to one of Janus's Unix sockets. It matches replies to requests, and passes events to a
/// callback. It does not reconnect.
/// </summary>
internal sealed class JanusConnection : IAsyncDisposable
{
    public const string ClientProtocol = "janus-protocol";
    public const string AdminProtocol = "janus-admin-protocol";

    private const int PendingMax = 1_000;
    private const int MessageBytesMax = 1 << 20;

    private readonly ConcurrentDictionary<string, PendingRequest> _pending = new(StringComparer.Ordinal);
    private readonly Channel<byte[]> _outgoing = Channel.CreateBounded<byte[]>(PendingMax);
    private readonly CancellationTokenSource _stop = new();
    private readonly ClientWebSocket _socket;
    private readonly (string Name, string Value) _secret;
    private readonly Action<JanusMessage> _onEvent;
    private readonly ILogger _log;
    private long _lastTransaction;

    private JanusConnection(
        ClientWebSocket socket,
        (string Name, string Value) secret,
        Action<JanusMessage> onEvent,
        ILogger log
    )
    {
        _socket = socket;
        _secret = secret;
        _onEvent = onEvent;
        _log = log;
        Ended = RunAsync();
    }

    /// <summary>Completes when either side has closed the connection.</summary>
    public Task Ended { get; }

    public static async Task<JanusConnection> OpenAsync(
        string path,
        string protocol,
        string secret,
        Action<JanusMessage> onEvent,
        ILogger log,
        CancellationToken cancel
    )
    {
        var socket = new ClientWebSocket();
        try
        {
            socket.Options.AddSubProtocol(protocol);
            socket.Options.KeepAliveInterval = TimeSpan.Zero;
            using var invoker = new HttpMessageInvoker(
                new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, stop) => ConnectAsync(path, stop) }
            );
            await socket.ConnectAsync(new Uri("ws://janus/"), invoker, cancel).ConfigureAwait(false);
            return new JanusConnection(
                socket,
                (protocol == AdminProtocol ? "admin_secret" : "apisecret", secret),
                onEvent,
                log
            );
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Sends a request and returns the reply, which may be an error. Cancelling stops the wait; the request may still
    /// take effect.
    /// </summary>
    /// <exception cref="MediaException">The connection has ended, or too many requests are pending.</exception>
    public async Task<JanusMessage> AskAsync(JanusRequest request, CancellationToken cancel)
    {
        if (_pending.Count >= PendingMax)
            throw new MediaException(
                MediaFailure.Unavailable,
                $"{PendingMax} requests to Janus are already pending. Try again later."
            );
        var transaction = Interlocked.Increment(ref _lastTransaction).ToString(CultureInfo.InvariantCulture);
        request.Json["transaction"] = transaction;
        request.Json[_secret.Name] = _secret.Value;
        var pending = new PendingRequest(request);
        _pending[transaction] = pending;
        try
        {
            if (!_outgoing.Writer.TryWrite(Encoding.UTF8.GetBytes(request.Json.ToJsonString())))
                pending.Fail("The connection to Janus has ended, or its send queue is full.");
            return await pending.Reply.WaitAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _pending.TryRemove(transaction, out _);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await Ended.ConfigureAwait(false);
        _stop.Dispose();
    }

    private static async ValueTask<Stream> ConnectAsync(string path, CancellationToken cancel)
    {
        var socket = new Socket(AddressFamily.Unix, SocketType.Stream, ProtocolType.Unspecified);
        try
        {
            await socket.ConnectAsync(new UnixDomainSocketEndPoint(path), cancel).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    private async Task RunAsync()
    {
        await Task.Yield();
        await Task.WhenAny(ReadAsync(), WriteAsync()).ConfigureAwait(false);
        _socket.Abort();

        // Close the queue first. Every request that is in it is then also in _pending, and fails below. A later request
        // fails because it cannot be queued.
        _outgoing.Writer.TryComplete();
        foreach (var pending in _pending.Values)
            pending.Fail("The connection to Janus has ended.");
        _socket.Dispose();
    }

    private async Task WriteAsync()
    {
        try
        {
            await foreach (var message in _outgoing.Reader.ReadAllAsync(_stop.Token).ConfigureAwait(false))
                await _socket
                    .SendAsync(message, WebSocketMessageType.Text, endOfMessage: true, _stop.Token)
                    .ConfigureAwait(false);
        }
        catch (Exception cause) when (IsConnectionEnd(cause))
        {
            // RunAsync fails the pending requests.
        }
    }

    private async Task ReadAsync()
    {
        var buffer = new byte[16 * 1024];
        var length = 0;
        try
        {
            while (true)
            {
                // An oversized message is read to its end and discarded, so that the next one can be read.
                if (length == buffer.Length && length < MessageBytesMax)
                    Array.Resize(ref buffer, length * 2);
                var isOversized = length == buffer.Length;
                var read = await _socket
                    .ReceiveAsync(isOversized ? buffer.AsMemory(1) : buffer.AsMemory(length), _stop.Token)
                    .ConfigureAwait(false);
                if (read.MessageType == WebSocketMessageType.Close)
                    return;
                if (!isOversized)
                    length += read.Count;
                if (!read.EndOfMessage)
                    continue;
                Dispatch(isOversized ? null : JanusMessage.Read(buffer.AsMemory(0, length)));
                length = 0;
            }
        }
        catch (Exception cause) when (IsConnectionEnd(cause))
        {
            // RunAsync fails the pending requests.
        }
    }

    private void Dispatch(JanusMessage? message)
    {
        if (message is null)
            _log.IgnoredMessage("an invalid or oversized message");
        else if (message.Transaction.Length == 0)
            _onEvent(message);
        else if (!_pending.TryGetValue(message.Transaction, out var pending))
            _log.IgnoredMessage("a reply that matches no pending request");
        else if (!pending.TryAccept(message))
            _log.IgnoredMessage("a reply for another session");
    }

    private static bool IsConnectionEnd(Exception cause) =>
        cause
            is OperationCanceledException
                or WebSocketException
                or IOException
                or ObjectDisposedException
                or InvalidOperationException;
}
