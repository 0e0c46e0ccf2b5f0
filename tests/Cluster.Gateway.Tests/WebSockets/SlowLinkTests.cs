using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Threading.Channels;
using ActorCluster.Client;

namespace ActorCluster.Gateway.Tests;

/// <summary>A client far away, as by satellite.</summary>
[Trait(Needs.Name, Needs.Time)]
public class SlowLinkTests(SharedNode shared) : IClassFixture<SharedNode>
{
    private static readonly TimeSpan RoundTrip = TimeSpan.FromSeconds(1.5);

    [Fact]
    public async Task Over_a_round_trip_of_one_and_a_half_seconds_a_client_connects_and_stays()
    {
        using var link = new SlowLink(shared.Url);
        await using var far = await ChatUser.ConnectAsync("far away", link.Url);
        var room = Guid.NewGuid().ToString("N");
        await far.Client.JoinAsync(room);
        var since = Stopwatch.GetTimestamp();
        for (var i = 0; i < 4; i++)
            await far.Client.SayAsync(room, $"{i}");
        Assert.InRange(Stopwatch.GetElapsedTime(since), 4 * RoundTrip, 8 * RoundTrip);
        await far.UntilSeenAsync(room, 5);
        Assert.Equal(0, far.Client.FailOvers);
        Assert.DoesNotContain(far.Changes, change => change is ConnectionChange.Lost);
    }

    /// <summary>Hands on each byte half a round trip later, and opens connections as late as TCP and TLS do.</summary>
    private sealed class SlowLink : IDisposable
    {
        private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
        private readonly Uri _target;

        public SlowLink(Uri target)
        {
            _target = target;
            _listener.Start();
            _ = AcceptAsync();
        }

        public Uri Url => new($"http://127.0.0.1:{((IPEndPoint)_listener.LocalEndpoint).Port}");

        public void Dispose() => _listener.Dispose();

        private async Task AcceptAsync()
        {
            while (true)
            {
                TcpClient near;
                try
                {
                    near = await _listener.AcceptTcpClientAsync();
                }
                catch (Exception over) when (over is SocketException or ObjectDisposedException)
                {
                    return;
                }
                _ = ServeAsync(near);
            }
        }

        private async Task ServeAsync(TcpClient near)
        {
            using var far = new TcpClient();
            using (near)
            {
                await Task.Delay(RoundTrip);
                await far.ConnectAsync(_target.Host, _target.Port);
                await Task.WhenAny(
                    CarryAsync(near.GetStream(), far.GetStream()),
                    CarryAsync(far.GetStream(), near.GetStream())
                );
            }
        }

        private static async Task CarryAsync(NetworkStream from, NetworkStream to)
        {
            var onTheWay = Channel.CreateUnbounded<(long At, byte[] Bytes)>();
            var arriving = ArriveAsync();
            try
            {
                var buffer = new byte[64 * 1024];
                while (await from.ReadAsync(buffer) is > 0 and var length)
                    onTheWay.Writer.TryWrite((Stopwatch.GetTimestamp(), buffer[..length]));
            }
            catch (IOException)
            {
                // The other side has gone.
            }
            onTheWay.Writer.Complete();
            await arriving.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

            async Task ArriveAsync()
            {
                await foreach (var (at, bytes) in onTheWay.Reader.ReadAllAsync())
                {
                    if ((RoundTrip / 2) - Stopwatch.GetElapsedTime(at) is var left && left > TimeSpan.Zero)
                        await Task.Delay(left);
                    await to.WriteAsync(bytes);
                }
            }
        }
    }
}
