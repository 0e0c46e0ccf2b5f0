using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>
/// Allocates the UDP ports of <see cref="MediaOptions.RelayPorts"/>. The first port is for the node's
/// <see cref="RelayEndpoint"/>, and each <see cref="RemotePublisher"/> gets a pair of the others. Thread-safe.
/// </summary>
/// <remarks>
/// Janus before 1.3.2 keeps a remote publisher's ports open until it exits, so a port counts as free only if it can be
/// bound.
/// </remarks>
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
    private int _nextPair;

    public RelayPorts(MediaOptions options, ILogger log)
    {
        MediaOptionsValidator.TryReadPorts(options.RelayPorts, out var ports);
        Address = IPAddress.Parse(options.RelayAddress);
        _log = log;
        _first = ports.First;
        _pairs = (ports.Last - ports.First) / 2;
    }

    public IPAddress Address { get; }

    /// <summary>
    /// The node's own socket; null while the address cannot be bound. Each read retries, because a VPN's address may
    /// come up later than the node.
    /// </summary>
    public RelayEndpoint? Endpoint
    {
        get
        {
            lock (_lock)
                return _isDisposed ? null : _endpoint ??= TryOpen();
        }
    }

    /// <summary>Whether any allocated port is still open.</summary>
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

    /// <summary>
    /// Allocates two adjacent free ports and returns the first. Pairs are used round-robin, so that late packets of an
    /// ended relay do not reach another conference.
    /// </summary>
    /// <exception cref="MediaException">No pair is free.</exception>
    public int AllocatePair()
    {
        lock (_lock)
        {
            for (var i = 0; i < _pairs; i++)
            {
                var port = _first + 1 + (2 * _nextPair);
                _nextPair = (_nextPair + 1) % _pairs;
                if (!IsFree(port) || !IsFree(port + 1))
                    continue;
                _used.Add(port);
                return port;
            }
        }
        throw new MediaException(MediaFailure.Full, "No port of Cluster:Media:RelayPorts is free; widen the range.");
    }

    /// <summary>
    /// Forgets all allocations. Call it after Janus has exited, when any port that is still open must belong to another
    /// program.
    /// </summary>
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
