using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Tests.Storage;

namespace ActorCluster.Tests.Files;

/// <summary>How the store reaches its server.</summary>
public sealed class S3ConnectionTests
{
    [Theory]
    [InlineData(true, "https://s3.example.com/chat")]
    [InlineData(false, "https://chat.s3.example.com")]
    public void The_bucket_is_named_in_the_path_or_in_the_host_name(bool pathStyle, string url)
    {
        using var store = new S3FileStore(
            new()
            {
                Bucket = "chat",
                Url = "https://s3.example.com",
                AccessKey = "a",
                Secret = "b",
                PathStyle = pathStyle,
            }
        );

        Assert.Equal(url, store.UrlOf("key").TrimEnd('/'));
    }

    [Fact]
    public async Task An_untrusted_certificate_is_named_with_the_next_step()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var made = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UtcNow.AddDays(-1),
            DateTimeOffset.UtcNow.AddDays(1)
        );
        using var certificate = X509CertificateLoader.LoadPkcs12(made.Export(X509ContentType.Pfx), null); // Windows needs a stored key.
        using var server = new TcpListener(IPAddress.Loopback, 0);
        server.Start();
        _ = ServeAsync(server, certificate);
        using var database = new TestStore();
        using var contents = new FileContents(database.Address);
        var s3 = new S3Options
        {
            Bucket = "chat",
            Url = $"https://{server.LocalEndpoint}",
            AccessKey = "a",
            Secret = "b",
        };
        contents.Stores.Configure(new() { S3 = s3 }, new S3Support(options => new S3FileStore(options)), []);

        var failure = await Assert.ThrowsAsync<CallFailedException>(
            contents.Stores.External.Single().BeginMarkingAsync
        );

        Assert.Contains("remote certificate is invalid", failure.Message, StringComparison.Ordinal);
        Assert.Contains("trusts its certificate", failure.Message, StringComparison.Ordinal);
    }

    /// <summary>Ends when the listener is disposed.</summary>
    private static async Task ServeAsync(TcpListener server, X509Certificate2 certificate)
    {
        while (true)
        {
            using var client = await server.AcceptTcpClientAsync();
            await using var tls = new SslStream(client.GetStream());
            await Record.ExceptionAsync(async () =>
            {
                await tls.AuthenticateAsServerAsync(certificate);
                await tls.CopyToAsync(Stream.Null);
            });
        }
    }
}
