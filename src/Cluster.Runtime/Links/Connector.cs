using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Membership;
using Akka.Actor;

namespace ActorCluster.Links;

/// <summary>Makes connections: TLS in which both ends must show the key that comes of the secret. Thread-safe.</summary>
internal sealed class Connector(ClusterSecret secret, long frameBytesMax, AddressFamily preferred)
{
    private static readonly TimeSpan ConnectsWithin = TimeSpan.FromSeconds(3);

    private readonly Lazy<SslStreamCertificateContext> _own = new(() =>
        SslStreamCertificateContext.Create(secret.Certificate, null, offline: true)
    );

    /// <summary>Only the key counts: nothing that a stranger's certificate names is fetched.</summary>
    private static X509ChainPolicy NoChain =>
        new()
        {
            TrustMode = X509ChainTrustMode.CustomRootTrust,
            RevocationMode = X509RevocationMode.NoCheck,
            DisableCertificateDownloads = true,
        };

    /// <summary>For one try to connect, at either end.</summary>
    public static CancellationTokenSource Limit(CancellationToken stop)
    {
        var limit = CancellationTokenSource.CreateLinkedTokenSource(stop);
        limit.CancelAfter(ConnectsWithin);
        return limit;
    }

    /// <summary>The same for who listens and who dials.</summary>
    public async Task<IPAddress> ResolveAsync(string host, CancellationToken cancel) =>
        IPAddress.TryParse(host, out var literal)
            ? literal
            : (await Dns.GetHostAddressesAsync(host, cancel).WaitAsync(cancel).ConfigureAwait(false))
                .OrderBy(a => a.AddressFamily == preferred)
                .Last();

    /// <summary>Without TLS: the other machine's kernel answers, however busy its node is.</summary>
    public async Task<Socket> KnockAsync(Address at, CancellationToken cancel)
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

    public async Task<Connection> DialAsync(Address to, CancellationToken cancel) =>
        await SecureAsync(await KnockAsync(to, cancel).ConfigureAwait(false), tls => tls.AuthenticateAsClientAsync(
                    new()
                    {
                        TargetHost = "actorcluster",
                        ClientCertificateContext = _own.Value,
                        CertificateChainPolicy = NoChain,
                        AllowTlsResume = false,
                    },
                    cancel
                ))
            .ConfigureAwait(false);

    public Task<Connection> AcceptAsync(Socket socket, CancellationToken cancel) =>
        SecureAsync(socket, tls => tls.AuthenticateAsServerAsync(
                new()
                {
                    ServerCertificateContext = _own.Value,
                    ClientCertificateRequired = true,
                    CertificateChainPolicy = NoChain,
                    AllowTlsResume = false,
                },
                cancel
            ));

    private async Task<Connection> SecureAsync(Socket socket, Func<SslStream, Task> shakeHands)
    {
        SslStream? tls = null;
        try
        {
            socket.NoDelay = true;
            socket.SetSocketOption(SocketOptionLevel.Socket, SocketOptionName.KeepAlive, true); // Nothing else ends a detour whose ends have both vanished.
            tls = new SslStream(
                new NetworkStream(socket, ownsSocket: true),
                leaveInnerStreamOpen: false,
                (_, shown, _, _) => secret.IsOurs(shown as X509Certificate2)
            );
            await shakeHands(tls).ConfigureAwait(false);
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
