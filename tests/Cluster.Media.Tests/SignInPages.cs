using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ActorCluster.Media.Tests;

/// <summary>
/// People sign in at a node that has a certificate of its own. Prints a line for each thing that was seen.
/// </summary>
internal static class SignInPages
{
    private const string Url = "https://localhost:8443";

    /// <returns>0 where all went as it should.</returns>
    public static async Task<int> RunAsync()
    {
        var folder = Directory.CreateTempSubdirectory("actorcluster-certificate-");
        try
        {
            var (certificate, key) = (
                Path.Combine(folder.FullName, "cert.pem"),
                Path.Combine(folder.FullName, "key.pem")
            );
            await MakeCertificateAsync(certificate, key);
            await using var nodes = new SampleNodes(
                1,
                withMedia: false,
                "--urls",
                $"{SampleNodes.UrlOf(0)};{Url}",
                "--Cluster:Node:Clients",
                Url,
                "--Kestrel:Certificates:Default:Path",
                certificate,
                "--Kestrel:Certificates:Default:KeyPath",
                key,
                "--SignIn:Proxy:From",
                "10.9.9.9",
                "--SignIn:Proxy:Header",
                "X-User"
            );
            return await nodes.BrowseAsync([], async browser =>
            {
                await ChatAsync(browser);
                await BeRefusedAsync(browser);
            });
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    private static async Task ChatAsync(IBrowser browser)
    {
        var page = await (await browser.NewContextAsync(new() { IgnoreHTTPSErrors = true })).NewPageAsync();
        var sockets = new List<string>();
        page.WebSocket += (_, socket) => sockets.Add(socket.Url);
        await page.GotoAsync($"{Url}/");
        await page.ClickAsync("#switch");
        await page.FillAsync("#name", "ann");
        await page.FillAsync("#password", "correct horse battery");
        await page.ClickAsync("#send");
        await Expect(page.Locator("#connection")).ToContainTextAsync("ann", new() { Timeout = 15_000 });
        Assert.StartsWith("wss://localhost:8443/ws", Assert.Single(sockets), StringComparison.Ordinal);
        var cookie = Assert.Single(await page.Context.CookiesAsync());
        Assert.True(cookie is { Secure: true, HttpOnly: true }, $"The cookie {cookie.Name} is open to others.");
        Console.WriteLine("somebody signs in over HTTPS, and chats over wss");
    }

    /// <summary>The server's words are no JSON here.</summary>
    private static async Task BeRefusedAsync(IBrowser browser)
    {
        var page = await (
            await browser.NewContextAsync(
                new()
                {
                    IgnoreHTTPSErrors = true,
                    ExtraHTTPHeaders = new Dictionary<string, string> { ["X-User"] = "ann" },
                }
            )
        ).NewPageAsync();
        await page.GotoAsync($"{Url}/sign-in.html");
        await Expect(page.Locator("#notice")).ToContainTextAsync("The header X-User is accepted only from the proxy");
        Console.WriteLine("who sends a header of the proxy's is told why he is refused");
    }

    private static async Task MakeCertificateAsync(string certificate, string key)
    {
        using var keys = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        var request = new CertificateRequest("CN=localhost", keys, HashAlgorithmName.SHA256)
        {
            CertificateExtensions = { names.Build() },
        };
        using var made = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        await File.WriteAllTextAsync(certificate, made.ExportCertificatePem());
        await File.WriteAllTextAsync(key, keys.ExportPkcs8PrivateKeyPem());
    }
}
