using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Tests.Shared;

/// <summary>Passes connections on to a port of this machine, and can break them with bytes on their way.</summary>
internal sealed class TcpRelay : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentQueue<Socket> _sockets = [];
    private readonly int _target;
    private volatile TaskCompletionSource? _swallowed;
    private int _connections;

    public TcpRelay(int target)
    {
        _target = target;
        _listener.Start();
        _ = AcceptAsync();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public int Connections => _connections;

    /// <summary>Swallows the next bytes that come, and then resets all connections.</summary>
    public async Task BreakAsync()
    {
        var swallowed = _swallowed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        await swallowed.Task.WaitAsync(TimeSpan.FromSeconds(30));
        Reset();
        _swallowed = null;
    }

    public void Dispose()
    {
        _listener.Dispose();
        Reset();
    }

    private void Reset()
    {
        while (_sockets.TryDequeue(out var socket)) socket.Close(timeout: 0);
    }

    private async Task AcceptAsync()
    {
        while (true) _ = RelayAsync(await _listener.AcceptSocketAsync());
    }

    private async Task RelayAsync(Socket caller)
    {
        using var accepted = caller;
        using var called = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        await called.ConnectAsync(IPAddress.Loopback, _target);
        caller.NoDelay = true;
        _sockets.Enqueue(caller);
        _sockets.Enqueue(called);
        Interlocked.Increment(ref _connections);
        await Task.WhenAny(CopyAsync(caller, called), CopyAsync(called, caller));
    }

    private async Task CopyAsync(Socket from, Socket to)
    {
        var buffer = new byte[65_536];
        while (await from.ReceiveAsync(buffer) is > 0 and var length)
        {
            if (_swallowed?.TrySetResult() is not null) return;
            await to.SendAsync(buffer.AsMemory(0, length));
        }
    }
}
