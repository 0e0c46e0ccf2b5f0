using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>The UDP ports of <see cref="MediaOptions.RelayPorts"/>: the node's own, then pairs for remote publishers. Thread-safe.</summary>
/// <remarks>Janus before 1.3.2 keeps a remote publisher's ports open until it exits, so the kernel is asked which are free.</remarks>
internal sealed class RelayPorts : IDisposable
{
    private readonly Lock _lock = new();
    private readonly ILogger _log;
    private readonly int _first;
    private readonly int _pairs;

    /// <summary>The first ports of the pairs that were handed out and may still be open.</summary>
    private readonly HashSet<int> _used = [];
    private RelayEndpoint? _endpoint;
    private bool _hasFailed;
    private bool _isDisposed;
    private int _next;

    public RelayPorts(MediaOptions options, ILogger log)
    {
        MediaOptionsValidator.TryReadPorts(options.RelayPorts, out var ports);
        Address = IPAddress.Parse(options.RelayAddress);
        _log = log;
        _first = ports.First;
        _pairs = (ports.Last - ports.First) / 2;
    }

    public IPAddress Address { get; }

    /// <summary>Null while the address cannot be bound. That of a VPN may come up later than the node.</summary>
    public RelayEndpoint? Endpoint
    {
        get
        {
            lock (_lock)
                return _isDisposed ? null : _endpoint ??= TryOpen();
        }
    }

    /// <summary>A port that was handed out is still open.</summary>
    public bool HasOpenPorts
    {
        get
        {
            lock (_lock)
            {
                _used.RemoveWhere(IsFree);
                return _used.Count > 0;
            }
        }
    }

    /// <summary>The first of two free ports. Pairs are used in turn, so that late packets of an ended relay reach no other conference.</summary>
    /// <exception cref="MediaException">There are none.</exception>
    public int Take()
    {
        lock (_lock)
        {
            for (var i = 0; i < _pairs; i++)
            {
                var port = _first + 1 + (2 * _next);
                _next = (_next + 1) % _pairs;
                if (!IsFree(port) || !IsFree(port + 1))
                    continue;
                _used.Add(port);
                return port;
            }
        }
        throw new MediaException(MediaFailure.Full, "No port of Cluster:Media:RelayPorts is free; widen the range.");
    }

    /// <summary>Janus has exited. A port that is open now belongs to another program.</summary>
    public void Forget()
    {
        lock (_lock)
            _used.Clear();
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _isDisposed = true;
            _endpoint?.Dispose();
        }
    }

    private bool IsFree(int port)
    {
        try
        {
            RelayEndpoint.Bind(new IPEndPoint(Address, port)).Dispose();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }

    private RelayEndpoint? TryOpen()
    {
        var own = new IPEndPoint(Address, _first);
        try
        {
            return new RelayEndpoint(own, TimeProvider.System);
        }
        catch (SocketException cause)
        {
            if (!_hasFailed)
                _log.NoRelays(own, cause.Message);
            _hasFailed = true;
            return null;
        }
    }
}
