using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorCluster.Client;
using ActorCluster.Demo.Nodes;

namespace ActorCluster.MultiNode.Tests.Nodes;

/// <summary>
/// HAProxy or nginx with the file of deploy/, in which only addresses and the certificate are changed.
/// </summary>
internal sealed class Balancer : IAsyncDisposable
{
    private readonly NodeProcess _process;
    private readonly string _thumbprint;
    private readonly string _log;

    public Balancer(string program, int port, SampleCluster cluster)
    {
        var folder = Directory.CreateDirectory(cluster.Folder.At(program)).FullName;
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UtcNow.AddDays(-1),
            DateTimeOffset.UtcNow.AddDays(1)
        );
        File.WriteAllLines($"{folder}/site.pem", [certificate.ExportCertificatePem(), key.ExportPkcs8PrivateKeyPem()]);
        var text = File.ReadAllText(
                Path.Combine(AppContext.BaseDirectory, program == "nginx" ? "nginx.conf" : "haproxy.cfg")
            )
            .Replace("/etc/actorcluster", folder)
            .Replace(" :443", " 443")
            .Replace(" 443", $" 127.0.0.1:{port}");
        foreach (var (i, node) in cluster.Nodes.Index())
            text = text.Replace($"node{i + 1}:8080", node.Clients.Authority);
        var temporary = string.Concat(
            "client_body proxy fastcgi uwsgi scgi".Split(' ').Select(kind => $"{kind}_temp_path {kind}; ")
        );
        File.WriteAllText(
            $"{folder}/config",
            program == "nginx"
                ? $"daemon off; master_process off; pid pid; events {{}} http {{ access_log off; {temporary}\n{text} }}"
                : text
        );
        (Url, _thumbprint, _log) = (new Uri($"https://127.0.0.1:{port}"), certificate.Thumbprint, $"{folder}/log");
        string[] arguments =
            program == "nginx"
                ? ["-p", folder, "-e", "stderr", "-c", "config"]
                : ["-db", "-n", "100", "-f", $"{folder}/config"];
        _process = NodeProcess.Start(
            "sh",
            ["-c", "PATH=$PATH:/usr/sbin exec \"$@\"", "sh", program, .. arguments],
            _log
        );
    }

    public Uri Url { get; }

    public HttpClient Browser(CookieContainer cookies) =>
        new(
            new HttpClientHandler
            {
                CookieContainer = cookies,
                UseProxy = false,
                ServerCertificateCustomValidationCallback = (_, shown, _, _) => shown?.Thumbprint == _thumbprint,
            }
        )
        {
            BaseAddress = Url,
        };

    public ClusterClient Client(CookieContainer cookies, string query = "") =>
        new(
            new ClusterClientOptions
            {
                Hosts = [new Uri(Url, query)],
                ConfigureSocket = socket =>
                {
                    (socket.Cookies, socket.RemoteCertificateValidationCallback) = (cookies, (_, shown, _, _) =>
                        shown?.GetCertHashString() == _thumbprint
                    );
                    socket.SetRequestHeader("Origin", Url.GetLeftPart(UriPartial.Authority));
                },
            }
        );

    public Task ReadyAsync() =>
        Await.UntilAsync(
            "the balancer serves",
            TimeSpan.FromSeconds(20),
            async () =>
            {
                using var browser = Browser(new CookieContainer());
                try
                {
                    return (await browser.GetAsync("/account/me")).IsSuccessStatusCode;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            () => File.ReadAllTextAsync(_log)
        );

    public ValueTask DisposeAsync() => _process.DisposeAsync();
}
