using ActorCluster.Common;
using ActorCluster.Controller;

namespace ActorCluster.Import;

/// <summary>
/// Translates the keys of <c>cam.ini</c>, the configuration file of the product CAMServer, into cluster settings.
/// </summary>
internal sealed class CamServerImporter(ImportResult result)
{
    private const string HostsKey = "cam.clusterhosts";
    private const int DefaultPort = 8080;

    private static readonly string[] s_knownKeys =
    [
        "cam.clusterHosts",
        "cam.clusterHostsDesc",
        "cam.serverDatePath",
        "cam.enabledSingleProcessingHost",
        "cam.disableLANNetwork",
    ];

    private List<ImportedHost> _hosts = [];

    /// <summary>Imports the keys. The list of hosts comes first, because other keys refer to it.</summary>
    public void Import(IReadOnlyList<ForeignEntry> keys)
    {
        var last = keys.GroupBy(k => k.NormalizedName).ToDictionary(same => same.Key, same => same.Last());
        foreach (var key in keys.OrderBy(k => k.NormalizedName != HostsKey))
        {
            if (last[key.NormalizedName] != key)
                result.Ignore(key, "a later line sets it again");
            else if (key.Value.Length == 0)
                result.Add(key, "it is empty");
            else
                Import(key);
        }
    }

    private void Import(ForeignEntry key)
    {
        switch (key.NormalizedName)
        {
            case HostsKey:
                result.Hosts.AddRange(_hosts = ParseHosts(key));
                result.Add(
                    key,
                    "the order for clients, placement and the controller; "
                        + "each node takes its name and addresses from its own entry",
                    ("Hosts", Names(_hosts)),
                    ("Failover:Prefer", Names(_hosts)),
                    ("Node:Name", null),
                    ("Node:Clients", null),
                    ("Node:Link", null)
                );
                break;
            case "cam.clusterhostsdesc":
                ImportDescriptions(key);
                break;
            case "cam.serverdatepath" or "cam.serverdatapath":
                result.Add(
                    key,
                    "nightly backups go to this folder; they include the uploaded files, which are in the database",
                    ("Backup:Folder", key.Value)
                );
                break;
            case "cam.enabledsingleprocessinghost":
                var first = FindProcessingHost(key);
                result.Add(
                    key,
                    "controllers and jobs run on that host or, while it is down, on the next host of the list",
                    ("Failover:Prefer", string.Join(',', _hosts.Select(h => h.Name).Prepend(first).Distinct())),
                    ("Failover:Mode", SingletonMode.PreferFirst),
                    ("Jobs:EnableLoadbalance", false)
                );
                break;
            case "cam.disablelannetwork":
                result.Add(
                    key,
                    "if true, the node announces no LAN address, and is the last choice for controllers",
                    ("Node:DisableLan", key.Flag)
                );
                break;
            case var word
                when Array.Find(s_knownKeys, known => IsSimilar(word, known.ToLowerInvariant())) is { } similar:
                result.Ignore(key, $"not a key of CAMServer; a similar key is {similar}");
                result.Mistakes.Add($"{key.Place}: {key.Name} is not a known key. The key is called {similar}.");
                break;
            default:
                result.Ignore(key, "not one of CAMServer's cluster keys");
                break;
        }
    }

    private void ImportDescriptions(ForeignEntry key)
    {
        var labels = key.Value.TrimEnd(';', '；', ' ').Split([';', '；'], StringSplitOptions.TrimEntries);
        if (labels.Length == 1 && _hosts.Count > 1)
        {
            result.Add(key, "the cluster's description in the control centre", ("Description", labels[0]));
            return;
        }

        var mismatch =
            labels.Length == _hosts.Count
                ? ""
                : $"; it has {labels.Length} labels for {_hosts.Count} hosts, which are assigned in order";
        result.Add(
            key,
            "the hosts' display names for clients and the control centre" + mismatch,
            [.. _hosts.Zip(labels, (host, label) => ($"Descriptions:{host.Name}", (object?)label))]
        );
    }

    /// <summary>
    /// Returns the node name of the host that a key names. If the file lists no hosts, any valid name is accepted.
    /// </summary>
    private string FindProcessingHost(ForeignEntry key)
    {
        var name = ForeignEntry.ToHalfWidth(key.Value);
        var host = ImportedHost.Find(_hosts, name)
            ?? _hosts.Find(h => h.Machine.Equals(name, StringComparison.OrdinalIgnoreCase));
        if (host is not null)
            return host.Name;
        if (_hosts.Count == 0 && PlainName.IsValid(name))
            return name;
        throw key.Error($"is '{key.Value}', which is not in cam.clusterHosts: {Names(_hosts)}; name one of them");
    }

    private static List<ImportedHost> ParseHosts(ForeignEntry key)
    {
        // Reject what looks like a trailing comment that begins with a semicolon. Semicolons separate the hosts here,
        // so the comment would be taken for another host.
        if (
            key.Value.Split(" ;") is [var before, .., var last]
            && before.Contains(':', StringComparison.Ordinal)
            && last.Trim() != ""
            && !last.Contains(':', StringComparison.Ordinal)
        )
            throw key.Error($"ends with '{last.Trim()}'; give a host its port, and begin a comment with #");
        var urls = ForeignEntry
            .ToHalfWidth(key.Value)
            .Split([';', ','], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(entry => ParseUrl(key, entry))
            .ToList();
        if (urls.Count is 0 or > ImportResult.HostsMax)
            throw key.Error($"has {urls.Count} hosts; give 1 to {ImportResult.HostsMax}");
        var isOneMachine = urls.TrueForAll(other => other.Host == urls[0].Host);
        var hosts = urls.ConvertAll(url =>
        {
            var sharesMachine = urls.Count(other => other.Host == url.Host) > 1;
            var name = sharesMachine ? $"{url.IdnHost}-{url.Port}" : url.IdnHost;
            return new ImportedHost(
                name.Replace(':', '-').TrimStart('-'),
                url.IdnHost,
                new()
                {
                    ["Node:Clients"] = url.GetLeftPart(UriPartial.Authority),
                    ["Node:Link"] = isOneMachine ? "127.0.0.1:0" : $"{url.Host}:0",
                }
            );
        });
        foreach (var (duplicate, _) in hosts.CountBy(h => h.Name).Where(name => name.Value > 1))
            throw key.Error($"has {duplicate} twice; name each server once");
        foreach (var invalid in hosts.Where(h => !PlainName.IsValid(h.Name)))
            throw key.Error($"has '{invalid.Name}'; {PlainName.FixHint}");
        return hosts;
    }

    private static Uri ParseUrl(ForeignEntry key, string entry)
    {
        entry = string.Join(':', entry.Split(':', StringSplitOptions.TrimEntries));
        var text = entry;
        if (!entry.Contains("//", StringComparison.Ordinal))
        {
            var hasPort = NodeLink.TryParse(entry.TrimEnd('/'), out _);
            text = hasPort ? $"http://{entry}" : $"http://{entry}:{DefaultPort}";
        }

        return
            text.All(char.IsAscii)
            && Uri.TryCreate(text, UriKind.Absolute, out var url)
            && url is { Scheme: "http" or "https", UserInfo: "", Port: > 0 }
            ? url
            : throw key.Error($"has '{entry}'; give host:port, separated by semicolons");
    }

    /// <summary>
    /// Returns whether two keys differ in only one place, by at most two characters, as after a typo.
    /// </summary>
    private static bool IsSimilar(string one, string other)
    {
        var start = one.AsSpan().CommonPrefixLength(other);
        var end = one[start..]
            .Reverse()
            .Zip(other[start..].Reverse())
            .TakeWhile(pair => pair.Item1 == pair.Item2)
            .Count();
        return Math.Max(one.Length, other.Length) - start - end <= 2;
    }

    private static string Names(IEnumerable<ImportedHost> hosts) => string.Join(',', hosts.Select(h => h.Name));
}
