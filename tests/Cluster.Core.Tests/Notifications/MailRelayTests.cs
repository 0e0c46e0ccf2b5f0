using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Notifications;

public sealed class MailRelayTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_relay_is_trusted_if_the_configured_authority_has_signed_its_certificate(bool isItsAuthority)
    {
        using var authority = Authority();
        using var stranger = Authority();
        using var certificate = SignedBy(authority);
        using var inbox = new Inbox();
        inbox.OpenMail(certificate);
        await using var net = new TestNet(output)
        {
            Settings = (_, options) =>
            {
                var root = Path.Combine(Directory.CreateDirectory(options.Data).FullName, "root.pem");
                File.WriteAllText(root, (isItsAuthority ? authority : stranger).ExportCertificatePem());
                options.Notify = new()
                {
                    Gather = TimeSpan.FromSeconds(0.2),
                    Mail =
                    {
                        To = "ops@example.com",
                        Server = inbox.MailServer,
                        Events = "in",
                        RootCertificate = root,
                    },
                };
            },
        };

        var ann = (await net.StartInOrderAsync("ann"))[0];

        await TestCluster.UntilAsync("a mail, or a warning", () =>
            !inbox.Mails.IsEmpty || ann.Features.Stages.Warnings.Any()
        );
        Assert.Equal(isItsAuthority, !inbox.Mails.IsEmpty);
    }

    private static X509Certificate2 Authority()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=authority", key, HashAlgorithmName.SHA256);
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-2), DateTimeOffset.UtcNow.AddDays(2));
    }

    private static X509Certificate2 SignedBy(X509Certificate2 authority)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=relay", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        using var signed = request.Create(
            authority,
            DateTimeOffset.UtcNow.AddDays(-1),
            DateTimeOffset.UtcNow.AddDays(1),
            [1]
        );
        using var withKey = signed.CopyWithPrivateKey(key);
        return X509CertificateLoader.LoadPkcs12(withKey.Export(X509ContentType.Pfx), null); // A server on Windows cannot use a key in memory.
    }
}
