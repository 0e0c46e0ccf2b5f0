using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ActorCluster.Cli.Sites;

/// <summary>
/// The certificate authority of one <see cref="SitePlan"/>. Its private key is never stored, so no further certificate
/// can be issued later.
/// </summary>
internal sealed class SiteAuthority : IDisposable
{
    public const int ValidYears = 20;

    private static readonly Oid s_serverAuth = new("1.3.6.1.5.5.7.3.1");
    private static readonly Oid s_clientAuth = new("1.3.6.1.5.5.7.3.2");

    private readonly X509Certificate2 _root;

    public SiteAuthority(DateTimeOffset now)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = CreateRequest(
            $"ActorCluster site {RandomNumberGenerator.GetHexString(8)}",
            key,
            X509KeyUsageFlags.KeyCertSign
        );
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority(0));
        _root = request.CreateSelfSigned(now.AddDays(-1), now.AddYears(ValidYears));
    }

    public string Certificate => $"{_root.ExportCertificatePem()}\n";

    /// <summary>
    /// Issues a host's server and client certificate for etcd, Patroni and PostgreSQL. The results are in PEM format.
    /// </summary>
    public (string Certificate, string Key) IssueForHost(IPAddress address) =>
        Issue(address, $"{address}", [s_serverAuth, s_clientAuth]);

    /// <summary>
    /// Issues the HTTPS certificate that the nodes present to browsers. It is not valid for client authentication, so a
    /// node cannot use it to control etcd or Patroni.
    /// </summary>
    public (string Certificate, string Key) IssueForSite(IPAddress address, string site) =>
        Issue(address, site, [s_serverAuth]);

    public void Dispose() => _root.Dispose();

    private static CertificateRequest CreateRequest(string name, ECDsa key, X509KeyUsageFlags usage)
    {
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(new X509KeyUsageExtension(usage, critical: true));
        request.CertificateExtensions.Add(new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false));
        return request;
    }

    private (string, string) Issue(IPAddress address, string name, OidCollection purposes)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        // The subject is the IP address, because libpq 14 looks for the address there.
        var request = CreateRequest($"{address}", key, X509KeyUsageFlags.DigitalSignature);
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
