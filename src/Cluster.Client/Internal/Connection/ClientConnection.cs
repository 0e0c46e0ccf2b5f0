using System.Buffers;
using System.Net;
using System.Net.WebSockets;
using System.Runtime.Versioning;
using System.Text;

namespace ActorCluster.Client;

/// <summary>
/// One WebSocket connection to a node. It sends frames in the order of the <see cref="Enqueue"/> calls, and receives
/// one frame at a time.
/// </summary>
internal sealed class ClientConnection(ClusterClientOptions options, CancellationToken stopping) : IDisposable
{
    // Whether the WebSocket itself can detect a missing pong. If it cannot, SilenceWatch detects a silent server.
    public static bool HasKeepAliveTimeout => !OperatingSystem.IsBrowser();

    private const int InitialBufferBytes = 4096;

    private readonly ClientWebSocket _socket = new();
    private readonly Lock _gate = new();

    // Enqueue adds to _queued while the send loop works through _sending. TakeQueued swaps the two lists.
    private List<byte[]> _queued = [];
    private List<byte[]> _sending = [];
    private bool _isSending;
    private volatile bool _isReading;
    private volatile int _readCount;
    private byte[] _buffer = ArrayPool<byte>.Shared.Rent(InitialBufferBytes);

    /// <summary>Whether all received frames have been handled and the connection is waiting for the next one.</summary>
    public bool IsReading => _isReading;

    /// <summary>
    /// The reason why the client aborted the connection, or null if it gave none or has not aborted it.
    /// </summary>
    public string? AbortReason { get; private set; }

    /// <summary>The number of completed socket reads. A change shows that data has arrived.</summary>
    public int ReadCount => _readCount;

    /// <summary>The HTTP status with which the server rejected the sign-in; null if it did not.</summary>
    public HttpStatusCode? SignInRejection =>
        !OperatingSystem.IsBrowser()
        && _socket.HttpStatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden
            ? _socket.HttpStatusCode
            : null;

    /// <summary>Opens the WebSocket.</summary>
    /// <exception cref="OperationCanceledException">
    /// The host did not accept the connection within <paramref name="limit"/>, or the client is stopping.
    /// </exception>
    public async Task ConnectAsync(Uri host, string accessToken, TimeSpan limit)
    {
        if (OperatingSystem.IsBrowser())
            PrepareInBrowser(accessToken);
        else
            Prepare(accessToken);
        options.ConfigureSocket?.Invoke(_socket.Options);
        using var timeout = CreateTimeoutSource(limit);
        await _socket.ConnectAsync(GatewayAddress.ForSocket(host, options), timeout.Token).ConfigureAwait(false);
    }

    /// <summary>
    /// Creates a token source that is cancelled after <paramref name="limit"/>, or when the client stops.
    /// </summary>
    public CancellationTokenSource CreateTimeoutSource(TimeSpan limit)
    {
        var source = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        source.CancelAfter(limit);
        return source;
    }

    /// <summary>Queues a frame without blocking, and starts the send loop if it is not running.</summary>
    public void Enqueue(byte[] frame)
    {
        lock (_gate)
        {
            _queued.Add(frame);
            if (_isSending)
                return;
            _isSending = true;
        }
        // Send on the thread pool, because callers hold the session's lock and a socket write is a system call.
        ThreadPool.UnsafeQueueUserWorkItem(
            static connection => _ = connection.SendQueuedAsync(),
            this,
            preferLocal: true
        );
    }

    /// <summary>
    /// Returns the next frame, or null if the server closed the connection. The memory is valid until the next call.
    /// </summary>
    /// <exception cref="WebSocketException">The connection broke, or the frame is too long.</exception>
    public async ValueTask<ReadOnlyMemory<byte>?> ReceiveAsync(CancellationToken cancel)
    {
        for (var length = 0; ; )
        {
            if (length == _buffer.Length)
                GrowBuffer();
            _isReading = true;
            var received = await _socket.ReceiveAsync(_buffer.AsMemory(length), cancel).ConfigureAwait(false);
            _isReading = false;
            _readCount++;
            if (received.MessageType == WebSocketMessageType.Close)
                return null;
            length += received.Count;
            if (received.EndOfMessage)
                return _buffer.AsMemory(0, length);
        }
    }

    /// <summary>Sends a WebSocket close frame if the socket is open. Ignores failures and cancellation.</summary>
    public async Task CloseAsync(CancellationToken cancel)
    {
        try
        {
            if (_socket.State == WebSocketState.Open)
                await _socket.CloseOutputAsync(WebSocketCloseStatus.NormalClosure, null, cancel).ConfigureAwait(false);
        }
        catch (Exception e)
            when (e is WebSocketException or OperationCanceledException or InvalidOperationException or IOException)
        {
            // The connection is being closed anyway.
        }
    }

    public void Abort() => _socket.Abort();

    /// <summary>Records the reason and aborts the connection, which ends the pending receive.</summary>
    public void AbortWithReason(string reason)
    {
        AbortReason = reason;
        Abort();
    }

    /// <summary>
    /// Disposes the socket and returns the buffer to the pool. Call it only after the last <see cref="ReceiveAsync"/>
    /// has returned.
    /// </summary>
    public void Dispose()
    {
        _socket.Dispose();
        var buffer = Interlocked.Exchange(ref _buffer, []);
        if (buffer.Length > 0)
            ArrayPool<byte>.Shared.Return(buffer);
    }

    [UnsupportedOSPlatform("browser")]
    private void Prepare(string accessToken)
    {
        _socket.Options.KeepAliveInterval = options.SilenceLimit / 3;
        if (!options.WatchesSilence)
            _socket.Options.KeepAliveTimeout = options.SilenceLimit - options.SilenceLimit / 3;
        _socket.Options.CollectHttpResponseDetails = true;
        if (accessToken.Length > 0)
            _socket.Options.SetRequestHeader("Authorization", "Bearer " + accessToken);
    }

    /// <summary>
    /// Passes the token as a subprotocol, because a browser cannot set WebSocket headers. A browser cannot read the
    /// HTTP status of the upgrade either, so the server reports a rejected sign-in in a frame.
    /// </summary>
    private void PrepareInBrowser(string accessToken)
    {
        if (accessToken.Length == 0)
            return;
        var encoded = Convert
            .ToBase64String(Encoding.UTF8.GetBytes(accessToken))
            .Replace('+', '-')
            .Replace('/', '_')
            .TrimEnd('=');
        _socket.Options.AddSubProtocol("actorcluster.v1");
        _socket.Options.AddSubProtocol($"actorcluster.bearer.{encoded}");
    }

    private void GrowBuffer()
    {
        if (_buffer.Length >= options.FrameBytesMax)
            throw new WebSocketException(
                $"The server sent a frame of more than {options.FrameBytesMax} bytes; "
                    + "raise FrameBytesMax if that is expected."
            );
        var larger = ArrayPool<byte>.Shared.Rent(_buffer.Length * 2);
        _buffer.CopyTo(larger, 0);
        ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = larger;
    }

    private async Task SendQueuedAsync()
    {
        try
        {
            while (TakeQueued() is { } frames)
            {
                foreach (var frame in frames)
                    await _socket
                        .SendAsync(frame, WebSocketMessageType.Text, endOfMessage: true, stopping)
                        .ConfigureAwait(false);
                frames.Clear();
            }
        }
        catch (Exception e)
            when (e is WebSocketException or OperationCanceledException or InvalidOperationException or IOException)
        {
            // The receive loop notices the abort and ends the connection. The session resends its pending commands on
            // the next connection.
            _socket.Abort();
        }
    }

    private List<byte[]>? TakeQueued()
    {
        lock (_gate)
        {
            if (_queued.Count == 0)
            {
                _isSending = false;
                return null;
            }
            (_queued, _sending) = (_sending, _queued);
            return _sending;
        }
    }
}
