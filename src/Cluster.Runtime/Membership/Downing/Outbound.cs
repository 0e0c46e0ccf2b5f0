using System.Net;
using System.Net.Sockets;
using ActorCluster.Common;

namespace ActorCluster.Membership;

/// <summary>Connections to addresses from the settings, such as witnesses and webhooks: no redirect, no proxy, nothing link-local.</summary>
internal static class Outbound
{
    private const int KilobytesMax = 64;

    /// <summary>A client without a time limit of its own: each request brings one.</summary>
    /// <param name="connectWithin">For the name's resolution, the connection and TLS together.</param>
    public static HttpClient Client(TimeSpan connectWithin) =>
        new(Handler(connectWithin))
        {
            Timeout = Timeout.InfiniteTimeSpan,
            // Web application firewalls block requests that have none.
            DefaultRequestHeaders =
            {
                UserAgent = { new("ActorCluster", typeof(Outbound).Assembly.GetName().Version!.ToString(3)) },
            },
        };

    public static SocketsHttpHandler Handler(TimeSpan connectWithin) =>
        new()
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            ConnectTimeout = connectWithin,
            PooledConnectionLifetime = TimeSpan.FromMinutes(1), // Only a new connection follows a change in DNS.
            MaxResponseHeadersLength = KilobytesMax,
            MaxResponseDrainSize = KilobytesMax * 1024,
            ConnectCallback = async (to, cancel) =>
                new NetworkStream(
                    await ConnectAsync(to.DnsEndPoint.Host, to.DnsEndPoint.Port, cancel).ConfigureAwait(false),
                    ownsSocket: true
                ),
        };

    /// <summary>Connects to the very addresses that were checked: a name may stand for others a moment later.</summary>
    public static async Task<Socket> ConnectAsync(string host, int port, CancellationToken cancel)
    {
        var addresses = Array.FindAll(await Dns.GetHostAddressesAsync(host, cancel).ConfigureAwait(false), a =>
            !WitnessAddress.IsLinkLocal(a)
        );
        if (addresses.Length == 0)
            throw new IOException($"{host} has link-local addresses only");
        return await AddressRace
            .RunAsync(addresses, (address, stop) => AttemptAsync(address, port, stop), cancel)
            .ConfigureAwait(false);
    }

    private static async Task<Socket> AttemptAsync(IPAddress address, int port, CancellationToken cancel)
    {
        if (address.IsIPv4MappedToIPv6)
            address = address.MapToIPv4();
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, port, cancel).ConfigureAwait(false);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}
