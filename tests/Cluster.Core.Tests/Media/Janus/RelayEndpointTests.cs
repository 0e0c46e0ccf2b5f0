using System.Net;
using System.Net.Sockets;
using ActorCluster.Media;
using ActorCluster.Media.Janus;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Media.Janus;

public sealed class RelayEndpointTests : IDisposable
{
    private static readonly TimeSpan s_patience = TimeSpan.FromSeconds(10);

    private readonly FakeTimeProvider _time = new();
    private readonly UdpClient _peer = new(new IPEndPoint(IPAddress.Loopback, 0));
    private readonly RelayEndpoint _endpoint;

    public RelayEndpointTests() => _endpoint = new RelayEndpoint(new IPEndPoint(IPAddress.Loopback, 0), _time);

    private IPEndPoint Peer => (IPEndPoint)_peer.Client.LocalEndPoint!;

    public void Dispose()
    {
        _endpoint.Dispose();
        _peer.Dispose();
    }

    [Fact]
    public void A_path_is_cut_after_three_silent_rounds_however_often_it_is_asked_about()
    {
        var verdicts = Enumerable
            .Range(0, 4)
            .Select(_ =>
            {
                var reaches = Enumerable.Range(0, 20).All(_ => _endpoint.Probe(Peer));
                _time.Advance(TimeSpan.FromSeconds(1));
                return reaches;
            });

        Assert.Equal([true, true, true, false], verdicts);
    }

    [Fact]
    public void A_pause_of_this_process_cuts_no_path()
    {
        _endpoint.Probe(Peer);
        _time.Advance(TimeSpan.FromSeconds(8));
        Assert.True(_endpoint.Probe(Peer));
    }

    [Fact]
    public async Task Among_random_packets_it_finds_the_request_for_a_key_frame()
    {
        var wanted = new TaskCompletionSource<uint>();
        _endpoint.Listen(Peer.Port, ssrc => wanted.TrySetResult(ssrc));
        var own = (await _peer.ReceiveAsync().WaitAsync(s_patience)).RemoteEndPoint;
        var random = new Random(38);
        for (var length = 0; length < 40; length++)
        {
            var noise = new byte[length];
            random.NextBytes(noise);
            await _peer.SendAsync(noise, own);
        }

        await _peer.SendAsync(new byte[] { 0x81, 206, 0, 2 }, own);
        await _peer.SendAsync(new byte[] { 0x81, 206, 0, 2, 0, 0, 0, 1, 0, 0, 3, 242 }, own);

        Assert.Equal(1_010u, await wanted.Task.WaitAsync(s_patience));
    }

    [Fact]
    public void A_range_without_a_free_pair_names_the_setting()
    {
        using var ports = new RelayPorts(
            new() { RelayAddress = "127.0.0.1", RelayPorts = $"{Peer.Port - 2}-{Peer.Port}" },
            NullLogger.Instance
        );

        var failure = Assert.Throws<MediaException>(() => ports.AllocatePair());

        Assert.Equal(
            (MediaFailure.Full, "No port of Cluster:Media:RelayPorts is free; widen the range."),
            (failure.Kind, failure.Message)
        );
    }

    [Fact]
    public void An_address_that_the_machine_lacks_gives_no_relays()
    {
        using var ports = new RelayPorts(new() { RelayAddress = "192.0.2.1" }, NullLogger.Instance);
        Assert.Null(ports.Endpoint);
    }
}
