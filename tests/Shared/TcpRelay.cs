using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Tests.Shared;

/// <summary>
/// Passes connections on to a port of this machine, which can be changed, and can break them with bytes on their way.
/// </summary>
internal sealed class TcpRelay : IDisposable
{
    private readonly TcpListener _listener;
    private readonly ConcurrentQueue<Socket> _sockets = [];
    private volatile TaskCompletionSource? _swallowed;
    private int _connections;

    public TcpRelay(int target)
        : this(IPAddress.Loopback, new IPEndPoint(IPAddress.Loopback, target)) { }

    public TcpRelay(IPAddress own, IPEndPoint target)
    {
        Target = target;
        _listener = new TcpListener(own, 0);
        _listener.Start();
        _ = AcceptAsync();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    /// <summary>Where new connections go. Those that are open stay, as after a change in the DNS.</summary>
    public IPEndPoint Target { get; set; }

    /// <summary>Chooses a target for each connection, in place of <see cref="Target"/>; null closes it.</summary>
    public Func<IPEndPoint?>? Choose { get; set; }

    public int Connections => _connections;

    /// <summary>Passes nothing on until <see cref="Reset"/>. Completes when it has swallowed bytes.</summary>
    public Task SwallowAsync()
    {
        _swallowed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        return _swallowed.Task.WaitAsync(TimeSpan.FromSeconds(30));
    }

    /// <summary>Resets all connections. New ones work again.</summary>
    public void Reset()
    {
        var open = _sockets.Count;
        _swallowed = null;
        for (; open > 0 && _sockets.TryDequeue(out var socket); open--)
            socket.Close(timeout: 0);
    }

    public void Dispose()
    {
        _listener.Dispose();
        Reset();
    }

    private async Task AcceptAsync()
    {
        while (true)
            _ = RelayAsync(await _listener.AcceptSocketAsync());
    }

    private async Task RelayAsync(Socket caller)
    {
        using var accepted = caller;
        using var called = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        if ((Choose is null ? Target : Choose()) is not { } target)
            return;
        await called.ConnectAsync(target);
        caller.NoDelay = true;
        _sockets.Enqueue(caller);
        _sockets.Enqueue(called);
        Interlocked.Increment(ref _connections);
        await Task.WhenAny(CopyAsync(caller, called), CopyAsync(called, caller));
    }

    private async Task CopyAsync(Socket from, Socket to)
    {
        var buffer = new byte[65_536];
        var hasHole = false;
        while (await from.ReceiveAsync(buffer) is > 0 and var length)
        {
            hasHole |= _swallowed?.TrySetResult() is not null;
            if (!hasHole)
                await to.SendAsync(buffer.AsMemory(0, length));
        }
    }
}
