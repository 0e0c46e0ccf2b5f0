using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Membership;
using Akka.Actor;

namespace ActorCluster.Links;

/// <summary>
/// Establishes connections between nodes with mutual TLS. Both ends must present the key that is derived from the
/// cluster secret. Thread-safe.
/// </summary>
internal sealed class Connector(ClusterSecret secret, long frameBytesMax, AddressFamily preferredFamily)
{
    private static readonly TimeSpan ConnectTimeout = TimeSpan.FromSeconds(3);

    private readonly Lazy<SslStreamCertificateContext> _ownCertificate = new(() =>
        SslStreamCertificateContext.Create(secret.Certificate, null, offline: true)
    );

    /// <summary>
    /// Only the peer's key is checked, so nothing that an untrusted certificate refers to is downloaded.
    /// </summary>
    private static X509ChainPolicy OfflineChainPolicy =>
        new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };

    /// <summary>Returns the timeout for one connection attempt, whether outbound or inbound.</summary>
    public static CancellationTokenSource CreateAttemptTimeout(CancellationToken stop)
    {
        var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(ConnectTimeout);
        return limit;
    }

    /// <summary>
    /// Resolves a host name. The listening and the connecting side both use this method, so that they choose the same
    /// address.
    /// </summary>
    public async Task<IPAddress> ResolveAsync(string host, CancellationToken cancel) =>
        IPAddress.TryParse(host, out var literal)
            ? literal
            : (await Dns.GetHostAddressesAsync(host, cancel).WaitAsync(cancel).ConfigureAwait(false))
                .OrderBy(a => a.AddressFamily == preferredFamily)
                .Last();

    /// <summary>Opens a plain TCP connection. The peer's kernel accepts it, however busy its node is.</summary>
    public async Task<Socket> ConnectTcpAsync(Address at, CancellationToken cancel)
    {
        var address = await ResolveAsync(at.Host, cancel).ConfigureAwait(false);
        var socket = new Socket(address.AddressFamily, SocketType.Stream, ProtocolType.Tcp);
        try
        {
            await socket.ConnectAsync(address, at.Port ?? 0, cancel).ConfigureAwait(false);
            return socket;
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }

    /// <summary>Connects to a node and authenticates as the TLS client.</summary>
    public async Task<Connection> DialAsync(Address to, CancellationToken cancel)
    {
        var socket = await ConnectTcpAsync(to, cancel).ConfigureAwait(false);
        return await SecureAsync(socket, AuthenticateAsync).ConfigureAwait(false);

        Task AuthenticateAsync(SslStream tls) =>
            tls.AuthenticateAsClientAsync(
                new()
                {
                    TargetHost = "actorcluster",
                    ClientCertificateContext = _ownCertificate.Value,
                    CertificateChainPolicy = OfflineChainPolicy,
                    AllowTlsResume = false,
                },
                cancel
            );
    }

    /// <summary>Authenticates an accepted socket as the TLS server.</summary>
    public Task<Connection> AcceptAsync(Socket socket, CancellationToken cancel) =>
        SecureAsync(socket, tls => tls.AuthenticateAsServerAsync(
                new()
                {
                    ServerCertificateContext = _ownCertificate.Value,
                    ClientCertificateRequired = true,
                    CertificateChainPolicy = OfflineChainPolicy,
                    AllowTlsResume = false,
                },
                cancel
            ));

    private async Task<Connection> SecureAsync(Socket socket, Func<SslStream, Task> handshake)
    {
        SslStream? tls = null;
        try
        {
            socket.NoDelay = true;
            // Only TCP keep-alive ends a relayed connection on the intermediate node after both ends have vanished.
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true);
            tls = new SslStream(
                new NetworkStream(socket, ownsSocket: true),
                leaveInnerStreamOpen: false,
                (_, certificate, _, _) => secret.IsOurs(certificate as X509Certificate2)
            );
            await handshake(tls).ConfigureAwait(false);
            return new Connection(tls, frameBytesMax);
        }
        catch
        {
            tls?.Dispose();
            socket.Dispose();
            throw;
        }
    }
}
