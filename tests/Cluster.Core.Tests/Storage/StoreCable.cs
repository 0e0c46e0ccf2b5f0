using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Tests.Storage;

/// <summary>Goes between one node and its PostgreSQL server, and can be pulled.</summary>
internal sealed class StoreCable : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly ConcurrentDictionary<TcpClient, bool> _ends = new();
    private readonly int _server;
    private volatile bool _isPulled;

    public StoreCable(int server)
    {
        _server = server;
        _listener.Start();
        _ = TakeAsync();
    }

    public int Port => ((IPEndPoint)_listener.LocalEndpoint).Port;

    public void Pull()
    {
        _isPulled = true;
        foreach (var end in _ends.Keys)
            end.Close();
    }

    public void Plug() => _isPulled = false;

    public void Dispose()
    {
        Pull();
        _listener.Dispose();
    }

    private async Task TakeAsync()
    {
        try
        {
            while (true)
                _ = JoinAsync(await _listener.AcceptTcpClientAsync());
        }
        catch (Exception over) when (over is SocketException or ObjectDisposedException) { }
    }

    private async Task JoinAsync(TcpClient node)
    {
        using var server = new TcpClient();
        try
        {
            (_ends[node], _ends[server]) = (true, true);
            if (_isPulled)
                return;
            await server.ConnectAsync(IPAddress.Loopback, _server);
            (node.NoDelay, server.NoDelay) = (true, true);
            await Task.WhenAny(
                node.GetStream().CopyToAsync(server.GetStream()),
                server.GetStream().CopyToAsync(node.GetStream())
            );
        }
        catch (Exception over)
            when (over is SocketException or ObjectDisposedException or IOException or InvalidOperationException) { }
        finally
        {
            node.Close();
            _ends.TryRemove(node, out _);
            _ends.TryRemove(server, out _);
        }
    }
}
