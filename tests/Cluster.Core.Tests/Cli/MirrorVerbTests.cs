using System.Security.Cryptography.X509Certificates;
using ActorCluster.Common;

namespace ActorCluster.Tests.Cli;

/// <summary>The scenario <c>mirror</c> runs the files.</summary>
public sealed class MirrorVerbTests : IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-mirror-");

    public void Dispose() => _folder.Remove();

    [Fact]
    public async Task Each_host_gets_its_own_files_and_the_witness_no_password()
    {
        var secret = Path.Combine(_folder.FullName, "secret");
        await File.WriteAllTextAsync(secret, "the former secret\r\n");

        var (code, said) = await MirrorAsync(
            "Berlin=10.0.0.1, 10.0.0.2",
            "10.0.0.3",
            "10.0.0.9/24",
            "--site",
            "https://Büro.example/",
            "--secret-file",
            secret
        );

        Assert.True(code == 0, said);
        Assert.Equal("the former secret", Read("server2/secret"));
        Assert.Contains("Cluster__Node__Link=10.0.0.1:8091", Read("berlin/node.env"), StringComparison.Ordinal);
        using var web = X509Certificate2.CreateFromPem(Read("berlin/web.crt"), Read("server2/web.key"));
        Assert.True(web.MatchesHostname("xn--bro-hoa.example") && web.MatchesHostname("10.0.0.9"));
        Assert.Equal(
            ["actorcluster-etcd.service", "ca.crt", "etcd.env", "host.crt", "host.key", "install.sh"],
            Directory.GetFiles(At("witness")).Select(Path.GetFileName).Order(StringComparer.Ordinal)
        );
        Assert.Contains(
            "is not empty",
            (await MirrorAsync("10.0.0.1,10.0.0.2", "10.0.0.3", "10.0.0.9")).Said,
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("10.0.0.1,10.0.0.1", "10.0.0.3", "10.0.0.9", "10.0.0.1 is named twice")]
    [InlineData("10.0.0.1,10.0.0.2", "10.0.0.2", "10.0.0.9", "10.0.0.2 is named twice")]
    [InlineData("10.0.0.1,10.0.0.2", "10.0.0.3", "10.0.0.3/24", "10.0.0.3 is named twice")]
    [InlineData("A=10.0.0.1,a=10.0.0.2", "10.0.0.3", "10.0.0.9", "two hosts are called a")]
    [InlineData("10.0.0.1", "10.0.0.3", "10.0.0.9", "a mirror has two")]
    [InlineData("db1,db2", "10.0.0.3", "10.0.0.9", "IPv4 address")]
    [InlineData("10.0.0.010,10.0.0.2", "10.0.0.3", "10.0.0.9", "IPv4 address")]
    [InlineData("127.0.0.1,10.0.0.2", "10.0.0.3", "10.0.0.9", "cannot reach")]
    [InlineData("$(id)=10.0.0.1,10.0.0.2", "10.0.0.3", "10.0.0.9", "letters, digits")]
    public async Task A_wrong_host_is_named_and_nothing_is_written(
        string servers,
        string witness,
        string address,
        string cause
    )
    {
        var (code, said) = await MirrorAsync(servers, witness, address);

        Assert.Equal(ExitCodes.Rejected, code);
        Assert.Contains(cause, said, StringComparison.Ordinal);
        Assert.Empty(_folder.GetFileSystemInfos());
    }

    [Theory]
    [InlineData("farm --store postgres://chat:pw@db/chat", "balance leastconn", "10.0.0.2:8080 cookie server2\n")]
    [InlineData("farm --store postgres://chat:pw@db/chat --balance Address", "balance source", "10.0.0.2:8080\n")]
    [InlineData("mirror --witness 10.0.0.3 --balance address", "balance source", "10.0.0.2:8080\n")]
    public async Task A_balancer_on_each_server_spreads_the_clients_and_keeps_the_guards_of_the_example(
        string words,
        string balance,
        string server
    )
    {
        var (code, said) = await ToolTests.RunAsync([
            .. words.Split(' '),
            At(""),
            "--servers",
            "10.0.0.1,10.0.0.2",
            "--address",
            "10.0.0.9",
        ]);

        Assert.True(code == 0, said);
        var config = Read("server1/haproxy.cfg");
        Assert.Equal(
            [$"    {balance}", $"    {balance}"],
            config.Split('\n').Where(line => line.StartsWith("    balance", StringComparison.Ordinal))
        );
        Assert.All([server, "http-request deny", "/etc/actorcluster/balancer/site.pem"], text =>
            Assert.Contains(text, config, StringComparison.Ordinal)
        );
        Assert.DoesNotContain("node1", config, StringComparison.Ordinal);
        Assert.Contains("SignIn__Proxy__From=10.0.0.1,10.0.0.2", Read("server2/node.env"), StringComparison.Ordinal);
        Assert.Equal(words.StartsWith("mirror", StringComparison.Ordinal), File.Exists(At("server1/patroni.yml")));
    }

    [Theory]
    [InlineData("--servers 10.0.0.1 --store postgres://db/chat", "a farm has 2 to 32")]
    [InlineData("--servers 10.0.0.1,10.0.0.2 --store sqlite:chat.db", "cannot share SQLite")]
    [InlineData("--servers 10.0.0.1,10.0.0.2 --store postgres://db/chat --balance random", "connection or address")]
    public async Task A_farm_that_cannot_work_is_rejected(string words, string cause)
    {
        var (code, said) = await ToolTests.RunAsync(["farm", At(""), "--address", "10.0.0.9", .. words.Split(' ')]);

        Assert.Equal(ExitCodes.Rejected, code);
        Assert.Contains(cause, said, StringComparison.Ordinal);
        Assert.Empty(_folder.GetFileSystemInfos());
    }

    private string At(string path) => Path.Combine(_folder.FullName, "mirror", path);

    private string Read(string path) => File.ReadAllText(At(path));

    private Task<(int Code, string Said)> MirrorAsync(
        string servers,
        string witness,
        string address,
        params string[] more
    ) =>
        ToolTests.RunAsync([
            "mirror",
            At(""),
            "--servers",
            servers,
            "--witness",
            witness,
            "--address",
            address,
            .. more,
        ]);
}
