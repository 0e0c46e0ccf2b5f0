using System.Collections.Concurrent;
using System.Globalization;
using System.Net.Sockets;
using System.Net.WebSockets;
using System.Text;
using System.Threading.Channels;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>A WebSocket to one of Janus's sockets. Finds the request that an answer belongs to and hands on what is no answer. Once it has ended it stays so.</summary>
internal sealed class JanusConnection : IAsyncDisposable
{
    public const string ClientProtocol = "janus-protocol",
        AdminProtocol = "janus-admin-protocol";

    private const int WaitingMax = 1_000,
        MessageBytesMax = 1 << 20;

    private readonly ConcurrentDictionary<string, PendingRequest> _waiting = new(StringComparer.Ordinal);
    private readonly Channel<byte[]> _out = Channel.CreateBounded<byte[]>(WaitingMax);
    private readonly CancellationTokenSource _stop = new();
    private readonly ClientWebSocket _socket;
    private readonly (string Name, string Value) _secret;
    private readonly Action<JanusMessage> _heard;
    private readonly ILogger _log;
    private long _number;

    private JanusConnection(
        ClientWebSocket socket,
        (string Name, string Value) secret,
        Action<JanusMessage> heard,
        ILogger log
    )
    {
        (_socket, _secret, _heard, _log) = (socket, secret, heard, log);
        Ended = RunAsync();
    }

    /// <summary>Completes when Janus or we have ended it.</summary>
    public Task Ended { get; }

    public static async Task<JanusConnection> OpenAsync(
        string path,
        string protocol,
        string secret,
        Action<JanusMessage> heard,
        ILogger log,
        CancellationToken cancel
    )
    {
        var socket = new ClientWebSocket();
        try
        {
            socket.Options.AddSubProtocol(protocol);
            socket.Options.KeepAliveInterval = TimeSpan.Zero;
            using var way = new HttpMessageInvoker(
                new SocketsHttpHandler { UseProxy = false, ConnectCallback = (_, stop) => ConnectAsync(path, stop) }
            );
            await socket.ConnectAsync(new Uri("ws://janus/"), way, cancel).ConfigureAwait(false);
            return new JanusConnection(
                socket,
                (protocol == AdminProtocol ? "admin_secret" : "apisecret", secret),
                heard,
                log
            );
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Asks and waits for the answer, errors of Janus included. Who cancels leaves it open whether it was done.</summary>
    /// <exception cref="MediaException">There will be no answer.</exception>
    public async Task<JanusMessage> AskAsync(JanusRequest request, CancellationToken cancel)
    {
        if (_waiting.Count >= WaitingMax)
            throw new MediaException(
                MediaFailure.Unavailable,
                $"{WaitingMax} requests to Janus wait already. Ask again later."
            );
        var number = Interlocked.Increment(ref _number).ToString(CultureInfo.InvariantCulture);
        request.Json["transaction"] = number;
        request.Json[_secret.Name] = _secret.Value;
        var pending = new PendingRequest(request);
        _waiting[number] = pending;
        try
        {
            if (!_out.Writer.TryWrite(Encoding.UTF8.GetBytes(request.Json.ToJsonString())))
                pending.Fail("The connection to Janus has ended, or takes nothing.");
            return await pending.Answer.WaitAsync(cancel).ConfigureAwait(false);
        }
        finally
        {
            _waiting.TryRemove(number, out _);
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
        _out.Writer.TryComplete(); // Whoever still got in before is in the table by now.
        foreach (var pending in _waiting.Values)
            pending.Fail("The connection to Janus has ended.");
        _socket.Dispose();
    }

    private async Task WriteAsync()
    {
        try
        {
            await foreach (var message in _out.Reader.ReadAllAsync(_stop.Token).ConfigureAwait(false))
                await _socket
                    .SendAsync(message, WebSocketMessageType.Text, endOfMessage: true, _stop.Token)
                    .ConfigureAwait(false);
        }
        catch (Exception cause) when (IsEnd(cause))
        {
            // The one who waits for both says so.
        }
    }

    private async Task ReadAsync()
    {
        var (buffer, length) = (new byte[16 * 1024], 0);
        try
        {
            while (true)
            {
                // A message beyond the bound is read to its end, so that the next one can be.
                if (length == buffer.Length && length < MessageBytesMax)
                    Array.Resize(ref buffer, length * 2);
                var isLost = length == buffer.Length;
                var read = await _socket
                    .ReceiveAsync(isLost ? buffer.AsMemory(1) : buffer.AsMemory(length), _stop.Token)
                    .ConfigureAwait(false);
                if (read.MessageType == WebSocketMessageType.Close)
                    return;
                if (!isLost)
                    length += read.Count;
                if (!read.EndOfMessage)
                    continue;
                Take(isLost ? null : JanusMessage.Read(buffer.AsMemory(0, length)));
                length = 0;
            }
        }
        catch (Exception cause) when (IsEnd(cause))
        {
            // As above.
        }
    }

    private void Take(JanusMessage? message)
    {
        if (message is null)
            _log.Nonsense("no message");
        else if (message.Transaction.Length == 0)
            _heard(message);
        else if (!_waiting.TryGetValue(message.Transaction, out var pending))
            _log.Nonsense("an answer that nobody waits for");
        else if (!pending.Take(message))
            _log.Nonsense("an answer of another session");
    }

    private static bool IsEnd(Exception cause) =>
        cause
            is OperationCanceledException
                or WebSocketException
                or IOException
                or ObjectDisposedException
                or InvalidOperationException;
}
