using System.Buffers.Binary;
using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Media.Janus;

/// <summary>
/// This node's own UDP socket, bound to the first port of <see cref="MediaOptions.RelayPorts"/>. Thread-safe.
/// </summary>
/// <remarks>
/// The socket has two uses. First, Janus does not report whether a relay's packets arrive, so nodes probe the network
/// path between them through it. Second, it receives Janus's requests for key frames. Janus sends those to one address
/// for each <see cref="RemotePublisher"/>, although the publisher's streams may come from several servers, so the node
/// passes each request on to the right server.
/// </remarks>
internal sealed class RelayEndpoint : IDisposable
{
    /// <summary>
    /// A path is down once this many rounds of probes are lost, over at least <see cref="s_silenceMax"/>. Time alone is
    /// not enough, because a pause of this process would then look like a loss.
    /// </summary>
    private const int LostRoundsMax = 3;
    private const int ProbesPerRound = 3;
    private static readonly TimeSpan s_silenceMax = TimeSpan.FromSeconds(2.5);
    private static readonly TimeSpan s_roundEvery = TimeSpan.FromMilliseconds(500);

    /// <summary>The history of a path is discarded when it has not been probed for this long.</summary>
    private static readonly TimeSpan s_forgottenAfter = TimeSpan.FromSeconds(10);

    private static readonly byte[] s_probe = [.. "actorcluster?"u8];
    private static readonly byte[] s_echo = [.. "actorcluster!"u8];

    /// <summary>An RTP header without content, from which Janus learns where to send RTCP.</summary>
    private static readonly byte[] s_emptyRtp = [0x80, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0];

    private readonly Socket _socket;
    private readonly TimeProvider _time;
    private readonly Dictionary<IPEndPoint, Path> _paths = [];
    private readonly ConcurrentDictionary<int, Action<uint>> _keyFrameListeners = new();

    /// <exception cref="SocketException">The address is not this machine's, or the port is in use.</exception>
    public RelayEndpoint(IPEndPoint own, TimeProvider time)
    {
        Own = own;
        _time = time;
        _socket = Bind(own);
        _ = ReceiveAsync();
    }

    public IPEndPoint Own { get; }

    /// <exception cref="SocketException">The address is not this machine's, or the port is in use.</exception>
    public static Socket Bind(IPEndPoint own)
    {
        var socket = new Socket(own.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        try
        {
            socket.Bind(own);
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Probes the path to another node, and returns whether it is up. It does not wait for the echo, so call it
    /// repeatedly. It returns false once the probes of earlier calls have had no echo for some seconds.
    /// </summary>
    public bool Probe(IPEndPoint other)
    {
        var now = _time.GetElapsedTime(0);
        lock (_paths)
        {
            foreach (var (old, _) in _paths.Where(path => now - path.Value.ProbedAt > s_forgottenAfter).ToList())
                _paths.Remove(old);
            var path = _paths.GetValueOrDefault(other);
            var isReachable = path.LostRounds < LostRoundsMax || now - path.SilentSince < s_silenceMax;
            if (_paths.ContainsKey(other) && now - path.ProbedAt < s_roundEvery)
                return isReachable;
            _paths[other] = new Path(now, path.LostRounds == 0 ? now : path.SilentSince, path.LostRounds + 1);
            for (var i = 0; i < ProbesPerRound; i++)
                Send(s_probe, other);
            return isReachable;
        }
    }

    /// <summary>
    /// Makes a remote publisher of this node's Janus send its key frame requests here. The callback receives the
    /// stream's SSRC.
    /// </summary>
    public void Listen(int rtcpPort, Action<uint> keyFrameWanted)
    {
        _keyFrameListeners[rtcpPort] = keyFrameWanted;
        Send(s_emptyRtp, new IPEndPoint(Own.Address, rtcpPort));
    }

    public void StopListening(int rtcpPort) => _keyFrameListeners.TryRemove(rtcpPort, out _);

    public void Dispose() => _socket.Dispose();

    /// <summary>
    /// Returns the SSRC of an RTCP picture loss indication (RFC 4585, 6.3.1), or null for any other packet.
    /// </summary>
    private static uint? ReadPictureLossSsrc(ReadOnlySpan<byte> packet) =>
        packet is [0x81, 206, ..] && packet.Length >= 12 ? BinaryPrimitives.ReadUInt32BigEndian(packet[8..]) : null;

    private void Send(byte[] packet, EndPoint to)
    {
        try
        {
            _socket.SendTo(packet, to);
        }
        catch (Exception cause) when (cause is SocketException or ObjectDisposedException)
        {
            // A failed send is treated like a lost packet.
        }
    }

    private async Task ReceiveAsync()
    {
        var buffer = new byte[1_500];
        while (true)
        {
            try
            {
                var received = await _socket.ReceiveFromAsync(buffer, Own).ConfigureAwait(false);
                OnPacket(buffer.AsSpan(0, received.ReceivedBytes), (IPEndPoint)received.RemoteEndPoint);
            }
            catch (SocketException)
            {
                // This is an ICMP error for an earlier packet, or the socket is closing.
            }
            catch (ObjectDisposedException)
            {
                return;
            }
        }
    }

    private void OnPacket(ReadOnlySpan<byte> packet, IPEndPoint from)
    {
        if (packet.SequenceEqual(s_probe))
        {
            Send(s_echo, from);
        }
        else if (packet.SequenceEqual(s_echo))
        {
            lock (_paths)
            {
                if (_paths.TryGetValue(from, out var path))
                    _paths[from] = path with { LostRounds = 0 };
            }
        }
        else if (from.Address.Equals(Own.Address) && ReadPictureLossSsrc(packet) is { } ssrc)
        {
            _keyFrameListeners.GetValueOrDefault(from.Port)?.Invoke(ssrc);
        }
    }

    /// <summary>The probe history of the network path to one other node.</summary>
    /// <param name="ProbedAt">When the last round of probes was sent.</param>
    /// <param name="SilentSince">When the first round without an echo was sent.</param>
    /// <param name="LostRounds">The number of rounds sent since the last echo.</param>
    private readonly record struct Path(TimeSpan ProbedAt, TimeSpan SilentSince, int LostRounds);
}
