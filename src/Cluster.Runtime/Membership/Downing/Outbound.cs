using System.Net;
using System.Net.Sockets;
using ActorCluster.Common;

namespace ActorCluster.Membership;

/// <summary>
/// Opens connections to configured addresses, such as witnesses and webhooks. It follows no redirects, uses no proxy,
/// and never connects to a link-local address.
/// </summary>
internal static class Outbound
{
    /// <summary>
    /// The limit on a response's headers, and on an unread body that is drained to reuse the connection.
    /// </summary>
    private const int KilobytesMax = 64;

    /// <summary>Creates an HTTP client without a timeout. Each request must have its own.</summary>
    /// <param name="connectTimeout">The timeout for name resolution, connecting and the TLS handshake together.</param>
    public static HttpClient CreateClient(TimeSpan connectTimeout) =>
        new(CreateHandler(connectTimeout))
        {
            Timeout = Timeout.InfiniteTimeSpan,
            // Web application firewalls block requests without a user agent.
            DefaultRequestHeaders =
            {
                UserAgent = { new("ActorCluster", typeof(Outbound).Assembly.GetName().Version!.ToString(3)) },
            },
        };

    public static SocketsHttpHandler CreateHandler(TimeSpan connectTimeout) =>
        new()
        {
            AllowAutoRedirect = false,
            UseProxy = false,
            UseCookies = false,
            ConnectTimeout = connectTimeout,
            PooledConnectionLifetime = TimeSpan.FromMinutes(1), // Only a new connection follows a change in DNS.
            MaxResponseHeadersLength = KilobytesMax,
            MaxResponseDrainSize = KilobytesMax * 1024,
            ConnectCallback = async (to, cancel) =>
                new NetworkStream(
                    await ConnectAsync(to.DnsEndPoint.Host, to.DnsEndPoint.Port, cancel).ConfigureAwait(false),
                    ownsSocket: true
                ),
        };

    /// <summary>
    /// Resolves the host name and connects to one of its addresses that is not link-local. It connects by address,
    /// because a second resolution of the name could return an address that was not checked.
    /// </summary>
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
