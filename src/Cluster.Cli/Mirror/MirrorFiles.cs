using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace ActorCluster.Cli.Mirror;

/// <summary>
/// Generates the files for each host of a mirror, a pair of servers that replicate the database (see
/// <see cref="MirrorPlan"/>). A host gets its certificates and the embedded templates, filled with its values. The
/// witness, the third host that only breaks ties, gets no passwords.
/// </summary>
/// <param name="plan">The hosts and addresses.</param>
/// <param name="authority">Issues the hosts' certificates.</param>
/// <param name="secret">The value of <c>Cluster:Secret</c>.</param>
internal sealed partial class MirrorFiles(MirrorPlan plan, MirrorAuthority authority, string secret)
{
    private static readonly string[] s_templatesForAllHosts = ["install.sh", "etcd.env", "actorcluster-etcd.service"];

    private static readonly string[] s_templatesForServers =
    [
        "patroni.yml",
        "create.sql",
        "copy.sh",
        "actorcluster-patroni.service",
        "keepalived.conf",
        "actorcluster-address.service",
        "node.env",
        "node.conf",
        "postgres",
        "actorcluster@.service",
    ];

    private readonly (string Certificate, string Key) _web = authority.IssueForSite(plan.Address, plan.Site);

    // The values of the templates' @name@ placeholders that are the same on all hosts.
    private readonly Dictionary<string, string> _shared = new()
    {
        ["address"] = $"{plan.Address}",
        ["site"] = plan.Site,
        // keepalived's virtual router id, which must differ between the mirrors in one network. It is the last byte of
        // the virtual IP address, and must not be 0.
        ["router"] = $"{Math.Max(1, (int)plan.Address.GetAddressBytes()[^1])}",
        ["servers"] = string.Join(',', plan.Servers.Select(host => host.Address)),
        ["members"] = string.Join(',', plan.Hosts.Select(host => $"{host.Name}=https://{host.Address}:2380")),
        ["witness"] = $"{plan.Witness.Address}",
        ["database_password"] = NewSecret(),
        ["replicator_password"] = NewSecret(),
        ["rewinder_password"] = NewSecret(),
    };

    public static string NewSecret() => RandomNumberGenerator.GetHexString(48, lowercase: true);

    /// <summary>Returns the contents of a host's files, by file name.</summary>
    public Dictionary<string, string> GenerateFor(MirrorHost host)
    {
        var values = new Dictionary<string, string>(_shared)
        {
            ["name"] = host.Name,
            ["host"] = $"{host.Address}",
            ["other"] = $"{plan.Servers.First(server => server != host).Address}",
            ["peers"] = string.Join(
                ',',
                plan.Hosts.Where(peer => peer != host).Select(peer => $"https://{peer.Address}:2379")
            ),
        };
        var files = (
            host == plan.Witness ? s_templatesForAllHosts : [.. s_templatesForAllHosts, .. s_templatesForServers]
        ).ToDictionary(
            name => name,
            name => Placeholder().Replace(ReadTemplate(name), match => values[match.Groups[1].Value])
        );
        var hostCredentials = authority.IssueForHost(host.Address);
        files["ca.crt"] = authority.Certificate;
        files["host.crt"] = hostCredentials.Certificate;
        files["host.key"] = hostCredentials.Key;
        if (host == plan.Witness)
            return files;
        files["web.crt"] = _web.Certificate;
        files["web.key"] = _web.Key;
        files["secret"] = secret;
        return files;
    }

    /// <summary>Reads an embedded template with Linux line endings, even if the tool was built on Windows.</summary>
    private static string ReadTemplate(string name)
    {
        using var reader = new StreamReader(typeof(MirrorFiles).Assembly.GetManifestResourceStream($"mirror/{name}")!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    [GeneratedRegex("@([a-z_]+)@")]
    private static partial Regex Placeholder();
}
