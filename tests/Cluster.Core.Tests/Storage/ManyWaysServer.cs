using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Tests.Storage;

/// <summary>
/// A PostgreSQL with a cluster's tables that listens on sockets, IPv4 and IPv6, with TLS. The files of its clients are
/// in its folder.
/// </summary>
public sealed class ManyWaysServer : IAsyncLifetime
{
    private const string Roles = """
        CREATE ROLE certified LOGIN SUPERUSER;
        CREATE ROLE filed LOGIN SUPERUSER PASSWORD 'with:colon';
        CREATE ROLE deputy LOGIN NOINHERIT PASSWORD 'only-for-tests' IN ROLE chat
        """;

    public PostgresServer Postgres { get; } = new();

    /// <summary>With colons, like the folders of Google's Cloud SQL proxy.</summary>
    private string Sockets => Path.Combine(Postgres.Folder, "project:region:db");

    private string Abstract => $"@{Path.GetFileName(Postgres.Folder)}";

    /// <summary>Fills in the placeholders of a connection string.</summary>
    public string Fill(string text) =>
        new System.Text.StringBuilder(text)
            .Replace("{socket}", Sockets)
            .Replace("{encoded}", Uri.EscapeDataString(Sockets))
            .Replace("{abstract}", Abstract)
            .Replace("{port}", $"{Postgres.Port}")
            .Replace("{files}", Postgres.Folder)
            .Replace("{login}", "Username=chat;Password=only-for-tests;Database=postgres")
            .Replace("{user}", "chat:only-for-tests")
            .Replace("{tcp}", $"Host=127.0.0.1;Port={Postgres.Port};Database=postgres")
            .ToString();

    public async Task InitializeAsync()
    {
        using var authority = Certificate("authority", null);
        using var server = Certificate("server", authority);
        using var client = Certificate("certified", authority);
        Postgres.WriteFile("server.crt", server.ExportCertificatePem());
        Postgres.WriteFile("server.key", server.GetRSAPrivateKey()!.ExportPkcs8PrivateKeyPem());
        Postgres.WriteFile("root.crt", authority.ExportCertificatePem());
        Postgres.WriteFile(
            "pg_hba.conf",
            "hostssl all certified all cert\nlocal all all scram-sha-256\nhost all all all scram-sha-256\n"
        );

        // Readable by all, as the secrets of containers are.
        var encryption = new PbeParameters(PbeEncryptionAlgorithm.Aes256Cbc, HashAlgorithmName.SHA256, 1);
        await File.WriteAllTextAsync(Fill("{files}/root.crt"), authority.ExportCertificatePem());
        using var other = Certificate("authority", null);
        await File.WriteAllTextAsync(Fill("{files}/other.crt"), other.ExportCertificatePem());
        await File.WriteAllTextAsync(Fill("{files}/client.crt"), client.ExportCertificatePem());
        await File.WriteAllTextAsync(Fill("{files}/client.key"), client.GetRSAPrivateKey()!.ExportPkcs8PrivateKeyPem());
        await File.WriteAllTextAsync(
            Fill("{files}/locked.key"),
            client.GetRSAPrivateKey()!.ExportEncryptedPkcs8PrivateKeyPem("sesame", encryption)
        );
        await File.WriteAllBytesAsync(Fill("{files}/client.pfx"), client.Export(X509ContentType.Pfx, "sesame"));
        await File.WriteAllTextAsync(
            Fill("{files}/pgpass"),
            Fill("# a comment\nelsewhere:*:*:*:wrong\n*:{port}:*:filed:with\\:colon\n")
        );

        Postgres.Execute(Roles);
        Postgres.Execute($"COPY (SELECT) TO PROGRAM 'mkdir {Sockets}; cat'"); // As the server's user.
        Postgres.Restart(
            "ssl=on",
            "ssl_ca_file=root.crt",
            "listen_addresses=127.0.0.1,::1",
            $"unix_socket_directories={Sockets},{Abstract}"
        );
        await StorePreparation.RunAsync(Postgres.Store("actorcluster"), ClusterSchema.All, Assert.Fail);
    }

    public Task DisposeAsync()
    {
        Postgres.Dispose();
        return Task.CompletedTask;
    }

    private static X509Certificate2 Certificate(string name, X509Certificate2? issuer)
    {
        using var key = RSA.Create(2048);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256, RSASignaturePadding.Pkcs1);
        request.CertificateExtensions.Add(new X509BasicConstraintsExtension(issuer is null, false, 0, critical: true));
        if (issuer is null)
            return request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        var addresses = new SubjectAlternativeNameBuilder();
        addresses.AddIpAddress(IPAddress.Loopback);
        addresses.AddIpAddress(IPAddress.IPv6Loopback);
        request.CertificateExtensions.Add(addresses.Build());
        using var signed = request.Create(
            issuer,
            issuer.NotBefore,
            issuer.NotAfter,
            [1, .. RandomNumberGenerator.GetBytes(8)]
        );
        return signed.CopyWithPrivateKey(key);
    }
}
