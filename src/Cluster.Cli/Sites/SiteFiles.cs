using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace ActorCluster.Cli.Sites;

/// <summary>
/// Generates the files for each host of a <see cref="SitePlan"/>. A host gets its certificates and the embedded
/// templates, filled with its values. A mirror's witness gets no passwords.
/// </summary>
/// <param name="plan">The hosts and addresses.</param>
/// <param name="authority">Issues the hosts' certificates.</param>
/// <param name="secret">The value of <c>Cluster:Secret</c>.</param>
internal sealed partial class SiteFiles(SitePlan plan, SiteAuthority authority, string secret)
{
    private static readonly string[] s_forVoters = ["etcd.env", "actorcluster-etcd.service"];

    private static readonly string[] s_forDatabases =
    [
        "patroni.yml",
        "create.sql",
        "copy.sh",
        "actorcluster-patroni.service",
        "postgres",
    ];

    private static readonly string[] s_forServers =
    [
        "keepalived.conf",
        "actorcluster-address.service",
        "actorcluster@.service",
    ];

    private readonly (string Certificate, string Key) _web = authority.IssueForSite(plan.Address, plan.Site);

    // The values of the templates' @name@ placeholders that are the same on all hosts.
    private readonly Dictionary<string, string> _shared = new()
    {
        ["address"] = $"{plan.Address}",
        ["site"] = plan.Site,
        // keepalived's virtual router id, which must differ between the sites in one network. It is the last byte of
        // the virtual IP address, and must not be 0.
        ["router"] = $"{Math.Max(1, (int)plan.Address.GetAddressBytes()[^1])}",
        ["servers"] = string.Join(',', plan.Servers.Select(host => host.Address)),
        ["members"] = string.Join(',', plan.Hosts.Select(host => $"{host.Name}=https://{host.Address}:2380")),
        ["witness"] = $"{plan.Witness?.Address}",
        ["check"] = plan.Balance is null ? "http://127.0.0.1:8080/CAMServer/healthcheck" : BalancerConfig.CheckUrl,
        ["database_password"] = NewSecret(),
        ["replicator_password"] = NewSecret(),
        ["rewinder_password"] = NewSecret(),
    };

    public static string NewSecret() => RandomNumberGenerator.GetHexString(48, lowercase: true);

    /// <summary>Returns the contents of a host's files, by file name.</summary>
    public Dictionary<string, string> GenerateFor(SiteHost host)
    {
        var values = new Dictionary<string, string>(_shared)
        {
            ["name"] = host.Name,
            ["host"] = $"{host.Address}",
            ["other"] = $"{plan.Servers.First(server => server != host).Address}",
            ["others"] = string.Join(
                "\n    ",
                plan.Servers.Where(server => server != host).Select(server => server.Address)
            ),
            ["peers"] = string.Join(
                ',',
                plan.Hosts.Where(peer => peer != host).Select(peer => $"https://{peer.Address}:2379")
            ),
        };
        Dictionary<string, string> files = new() { ["ca.crt"] = authority.Certificate };
        Add("install.sh");
        if (plan.Witness is not null)
        {
            Add(s_forVoters);
            (files["host.crt"], files["host.key"]) = authority.IssueForHost(host.Address);
        }

        if (host == plan.Witness)
            return files;
        Add(s_forServers);
        (files["web.crt"], files["web.key"]) = _web;
        files["secret"] = secret;
        if (plan.Postgres is { } postgres)
            files["postgres"] = postgres;
        else
            Add(s_forDatabases);
        if (plan.Balance is not { } balance)
        {
            Add("node.env", "node.conf");
            return files;
        }

        Add("actorcluster-balancer.service");
        files["node.env"] = Fill("balanced-node.env");
        files["haproxy.cfg"] = BalancerConfig.From(ReadTemplate("haproxy.cfg"), plan.Servers, balance);
        return files;

        string Fill(string name) => Placeholder().Replace(ReadTemplate(name), match => values[match.Groups[1].Value]);

        void Add(params string[] names) => Array.ForEach(names, name => files[name] = Fill(name));
    }

    /// <summary>Reads an embedded template with Linux line endings, even if the tool was built on Windows.</summary>
    private static string ReadTemplate(string name)
    {
        using var reader = new StreamReader(typeof(SiteFiles).Assembly.GetManifestResourceStream($"sites/{name}")!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    [GeneratedRegex("@([a-z_]+)@")]
    private static partial Regex Placeholder();
}
