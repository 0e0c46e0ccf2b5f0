using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ActorCluster.Cli.Mirror;

/// <summary>Issues the certificates of one mirror. Its own key is never stored, so nobody can issue another.</summary>
internal sealed class MirrorAuthority : IDisposable
{
    public const int ValidYears = 20;

    private static readonly Oid s_server = new("1.3.6.1.5.5.7.3.1");
    private static readonly Oid s_client = new("1.3.6.1.5.5.7.3.2");

    private readonly X509Certificate2 _root;

    public MirrorAuthority(DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request(
            $"ActorCluster mirror {RandomNumberGenerator.GetHexString(8)}",
            key,
            X509KeyUsageFlags.KeyCertSign
        );
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(0));
        _root = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(ValidYears));
    }

    public string Certificate => $"{_root.ExportCertificatePem()}\n";

    /// <summary>For etcd, Patroni and PostgreSQL, as server and as client.</summary>
    public (string Certificate, string Key) ForHost(IPAddress address) =>
        Issue(address, $"{address}", [s_server, s_client]);

    /// <summary>For browsers. It is no client certificate, so the node cannot command etcd or Patroni.</summary>
    public (string Certificate, string Key) ForSite(IPAddress address, string site) => Issue(address, site, [s_server]);

    public void Dispose() => _root.Dispose();

    private static CertificateRequest Request(string name, ECDsa key, X509KeyUsageFlags usage)
    {
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509KeyUsageExtension(usage, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return request;
    }

    private (string, string) Issue(IPAddress address, string name, OidCollection purposes)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = Request($"{address}", key, X509KeyUsageFlags.DigitalSignature); // libpq 14 looks for an address in the subject.
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(address);
        if (name != $"{address}")
            names.AddDnsName(name);
        request.CertificateExtensions.Add(names.Build());
        request.CertificateExtensions.Add(new X509EnhancedKeyUsageExtension(purposes, critical: false));
        request.CertificateExtensions.Add(
            X509AuthorityKeyIdentifierExtension.CreateFromCertificate(_root, true, false)
        );
        using var issued = request.Create(_root, _root.NotBefore, _root.NotAfter, RandomNumberGenerator.GetBytes(16));
        return ($"{issued.ExportCertificatePem()}\n", $"{key.ExportPkcs8PrivateKeyPem()}\n");
    }
}
