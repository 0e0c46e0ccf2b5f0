using System.Text.Json.Nodes;
using ActorCluster.Cli;
using ActorCluster.MultiNode.Tests.Nodes;
using Npgsql;

namespace ActorCluster.MultiNode.Tests.Nemesis.Mirror;

/// <summary>Three hosts that run the files of <c>actorcluster mirror</c>, set up by the steps of the manual.</summary>
internal sealed class MirrorSite(string folder, NemesisNetwork network, bool isBalanced = false)
{
    /// <summary>
    /// The sample believes the users' names only at a loopback address, which <see cref="NemesisNetwork"/> routes.
    /// </summary>
    public const string Address = "127.77.0.100";

    public const string Patronictl = "patronictl -c /etc/actorcluster/patroni/patroni.yml";

    /// <summary>Names a user behind a balancer, where the sample believes no query.</summary>
    public const string UserHeader = "X-Test-User";

    public static readonly TimeSpan Limit = TimeSpan.FromSeconds(120);

    private static readonly string s_tool =
        $"$DOTNET /opt/actorcluster/{Path.GetFileName(typeof(Tool).Assembly.Location)}";

    public IReadOnlyList<MirrorMachine> Servers { get; } =
    [new(0, "server1", folder, network), new(1, "server2", folder, network)];

    public MirrorMachine Witness { get; } = new(2, "witness", folder, network);

    public NemesisNetwork Network => network;

    /// <summary>Which the users must trust.</summary>
    public static string AuthorityIn(string folder) => Path.Combine(folder, "mirror", "server1", "ca.crt");

    public async Task BuildAsync()
    {
        string[] words =
        [
            "mirror",
            Path.Combine(folder, "mirror"),
            "--servers",
            $"{Servers[0].Address},{Servers[1].Address}",
            "--witness",
            Witness.Address,
            "--address",
            Address,
            .. isBalanced ? ["--balance", "connection"] : Array.Empty<string>(),
        ];
        if (await Tool.RunAsync(words, TextWriter.Null, Console.Error) != 0)
            throw new InvalidOperationException("The tool wrote no files.");
        await Witness.InstallAsync();
        foreach (var server in Servers)
            await server.InstallAsync();
        await Await.UntilAsync("Patroni lists a synchronous standby", Limit, IsMirroredAsync, ListAsync);
        foreach (var server in Servers)
            await StartNodeAsync(server, isBalanced);
        await WholeAsync();
    }

    public static async Task StartNodeAsync(MirrorMachine server, bool isBalanced = false)
    {
        var settings = string.Join(
            ' ',
            FeedWitness
                .Settings.Concat(isBalanced ? [$"--SignIn:Proxy:Header={UserHeader}"] : [])
                .Select(setting => setting[2..].Split('=', 2))
                .Select(pair => $"{pair[0].Replace(":", "__", StringComparison.Ordinal)}=\\\"{pair[1]}\\\"")
        );
        await server.RunAsync($"echo \"{settings}\" >/etc/actorcluster/cluster.env");
        await server.StartNodeAsync();
    }

    /// <summary>
    /// Waits until both nodes serve, and either server may fail. Returns the primary and the standby.
    /// </summary>
    public async Task<(MirrorMachine Primary, MirrorMachine Standby)> WholeAsync()
    {
        await Await.UntilAsync(
            "both nodes are ready, and Patroni lists a synchronous standby",
            Limit,
            async () => await Servers[0].IsReadyAsync() && await Servers[1].IsReadyAsync() && await IsMirroredAsync(),
            ListAsync
        );
        var primary = await IsPrimaryAsync(Servers[0]) ? 0 : 1;
        return (Servers[primary], Servers[1 - primary]);
    }

    public static async Task<bool> IsPrimaryAsync(MirrorMachine server) => await AskPatroniAsync(server, "primary");

    /// <summary>What <c>actorcluster status</c> says on a server.</summary>
    public static async Task<JsonNode> StatusAsync(MirrorMachine server) =>
        JsonNode.Parse(
            await server.RunAsync($"set -a; . /etc/actorcluster/{server.Name}.env; {s_tool} status --json")
        )!;

    /// <summary>On the primary, which is first told to admit this host.</summary>
    public async Task<NpgsqlConnection> OpenAsync()
    {
        var (primary, _) = await WholeAsync();
        await primary.RunAsync(
            $"echo host all actorcluster {NemesisNetwork.OwnAddress}/32 scram-sha-256 >>/var/lib/actorcluster-postgres/data/pg_hba.conf; "
                + "kill -HUP $(head -n 1 /var/lib/actorcluster-postgres/data/postmaster.pid)"
        );
        var text = new NpgsqlConnectionStringBuilder(
            await File.ReadAllTextAsync(Path.Combine(folder, "mirror", primary.Name, "postgres"))
        )
        {
            Host = primary.Address,
            RootCertificate = AuthorityIn(folder),
            SearchPath = "actorcluster",
            Pooling = false,
        };
        var connection = new NpgsqlConnection(text.ConnectionString);
        await connection.OpenAsync();
        return connection;
    }

    /// <summary>Its health routes, which answer 200 or 503. Unlike patronictl, curl costs next to no CPU.</summary>
    private static async Task<bool> AskPatroniAsync(MirrorMachine server, string role) =>
        await server.RunAsync(
            "cd /etc/actorcluster; curl -sm 2 -o /dev/null -w %{http_code} --cacert ca.crt --cert host.crt --key etcd/host.key "
                + $"https://{server.Address}:8008/{role} || true"
        ) == "200";

    private async Task<bool> IsMirroredAsync()
    {
        await Task.Delay(300);
        return await AskPatroniAsync(Servers[0], "synchronous") || await AskPatroniAsync(Servers[1], "synchronous");
    }

    private Task<string> ListAsync() => Servers[0].RunAsync($"timeout 10 {Patronictl} list || true");
}
