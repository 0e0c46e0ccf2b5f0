using System.Buffers;
using System.Net;
using System.Net.WebSockets;
using System.Runtime.Versioning;
using System.Text;

namespace ActorCluster.Client;

/// <summary>One open WebSocket: frames out in the order of <see cref="Enqueue"/>, frames in one at a time.</summary>
internal sealed class ClientConnection(ClusterClientOptions options, CancellationToken stopping) : IDisposable
{
#if NET9_0_OR_GREATER
    public static bool HasKeepAliveTimeout => !OperatingSystem.IsBrowser();
#else
    public static bool HasKeepAliveTimeout => false;
#endif

    private const int FirstBufferBytes = 4096;

    private readonly ClientWebSocket _socket = new();
    private readonly Lock _gate = new();
    private List<byte[]> _queued = [];
    private List<byte[]> _sending = [];
    private bool _pumping;
    private volatile bool _isReading;
    private volatile int _reads;
    private byte[] _buffer = ArrayPool<byte>.Shared.Rent(FirstBufferBytes);

    /// <summary>All that has come was handled, and more is waited for.</summary>
    public bool IsReading => _isReading;

    /// <summary>Why the connection was broken from this side, if it was.</summary>
    public string? GivenUpBecause { get; private set; }

    /// <summary>Changes whenever something arrives.</summary>
    public int Reads => _reads;

    /// <summary>The HTTP status with which the server rejected the sign-in; null if it did not.</summary>
    public HttpStatusCode? SignInRejection =>
        !OperatingSystem.IsBrowser()
        && _socket.HttpStatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden
            ? _socket.HttpStatusCode
            : null;

    /// <summary>Opens the _socket.</summary>
    /// <exception cref="OperationCanceledException">The host did not take it within <paramref name="limit"/>, or the client is stopping.</exception>
    public async Task ConnectAsync(Uri host, string accessToken, TimeSpan limit)
    {
        if (OperatingSystem.IsBrowser())
            PrepareInBrowser(accessToken);
        else
            Prepare(accessToken);
        options.ConfigureSocket?.Invoke(_socket.Options);
        using var within = Within(limit);
        await _socket.ConnectAsync(GatewayAddress.ForSocket(host, options), within.Token).ConfigureAwait(false);
    }

    /// <summary>Cancelled after so long, or when the client stops.</summary>
    public CancellationTokenSource Within(TimeSpan limit)
    {
        var source = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        source.CancelAfter(limit);
        return source;
    }

    /// <summary>Never waits. The first of several calls starts the sending; the others only add to what is sent.</summary>
    public void Enqueue(byte[] frame)
    {
        lock (_gate)
        {
            _queued.Add(frame);
            if (_pumping)
                return;
            _pumping = true;
        }
        // On the pool, since callers hold the session's lock and writing to a socket is a system call.
        ThreadPool.UnsafeQueueUserWorkItem(static connection => _ = connection.PumpAsync(), this, preferLocal: true);
    }

    /// <summary>The next frame; the memory is valid until the next call. Null if the server closed the connection.</summary>
    /// <exception cref="WebSocketException">The connection broke, or the frame is too long.</exception>
    public async ValueTask<ReadOnlyMemory<byte>?> ReceiveAsync(CancellationToken cancel)
    {
        for (var length = 0; ; )
        {
            if (length == _buffer.Length)
                Grow();
            _isReading = true;
            var got = await _socket.ReceiveAsync(_buffer.AsMemory(length), cancel).ConfigureAwait(false);
            _isReading = false;
            _reads++;
            if (got.MessageType == WebSocketMessageType.Close)
                return null;
            length += got.Count;
            if (got.EndOfMessage)
                return _buffer.AsMemory(0, length);
        }
    }

    /// <summary>Says good-bye, at most until <paramref name="cancel"/>.</summary>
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
            // It is being given up in any case.
        }
    }

    public void Abort() => _socket.Abort();

    /// <summary>Breaks the connection, so that the reading ends.</summary>
    public void GiveUp(string reason)
    {
        GivenUpBecause = reason;
        Abort();
    }

    /// <summary>Only after the last <see cref="ReceiveAsync"/> has returned: the buffer goes back to the pool.</summary>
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
#if NET9_0_OR_GREATER
        if (!options.WatchesSilence)
            _socket.Options.KeepAliveTimeout = options.SilenceLimit - options.SilenceLimit / 3;
#endif
        _socket.Options.CollectHttpResponseDetails = true;
        if (accessToken.Length > 0)
            _socket.Options.SetRequestHeader("Authorization", "Bearer " + accessToken);
    }

    /// <summary>A browser sets no headers, so the token goes as a subprotocol. The server then tells a rejection by a frame.</summary>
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

    private void Grow()
    {
        if (_buffer.Length >= options.FrameBytesMax)
            throw new WebSocketException(
                $"The server sent a frame of more than {options.FrameBytesMax} bytes; raise FrameBytesMax if that is expected."
            );
        var larger = ArrayPool<byte>.Shared.Rent(_buffer.Length * 2);
        _buffer.CopyTo(larger, 0);
        ArrayPool<byte>.Shared.Return(_buffer);
        _buffer = larger;
    }

    private async Task PumpAsync()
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
            _socket.Abort(); // The reading side notices and ends the connection; what was queued is sent again on the next one.
        }
    }

    private List<byte[]>? TakeQueued()
    {
        lock (_gate)
        {
            if (_queued.Count == 0)
            {
                _pumping = false;
                return null;
            }
            (_queued, _sending) = (_sending, _queued);
            return _sending;
        }
    }
}
