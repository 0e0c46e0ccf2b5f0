using ActorCluster.Common;
using ActorCluster.Controller;

namespace ActorCluster.Import;

/// <summary>What the keys of <c>cam.ini</c> mean here.</summary>
internal sealed class CamServer(Imported imported)
{
    private const string HostsKey = "cam.clusterhosts";
    private const int UsualPort = 8080;

    private static readonly string[] s_keys =
    [
        "cam.clusterHosts",
        "cam.clusterHostsDesc",
        "cam.serverDatePath",
        "cam.enabledSingleProcessingHost",
        "cam.disableLANNetwork",
    ];

    private List<ImportedHost> _hosts = [];

    public void Take(IReadOnlyList<ForeignKey> keys)
    {
        var last = keys.GroupBy(k => k.Word).ToDictionary(same => same.Key, same => same.Last());
        foreach (var key in keys.OrderBy(k => k.Word != HostsKey))
        {
            if (last[key.Word] != key)
                imported.Pass(key, "a later line sets it again");
            else if (key.Value.Length == 0)
                imported.Add(key, "it is empty");
            else
                Take(key);
        }
    }

    private void Take(ForeignKey key)
    {
        switch (key.Word)
        {
            case HostsKey:
                imported.Hosts.AddRange(_hosts = HostsOf(key));
                imported.Add(
                    key,
                    "the order for clients, placement and the controller; each node takes its name and addresses from its own entry",
                    ("Hosts", Names(_hosts)),
                    ("Failover:Prefer", Names(_hosts)),
                    ("Node:Name", null),
                    ("Node:Clients", null),
                    ("Node:Link", null)
                );
                break;
            case "cam.clusterhostsdesc":
                var words = key.Value.TrimEnd(';', '；', ' ').Split([';', '；'], StringSplitOptions.TrimEntries);
                if (words.Length == 1 && _hosts.Count > 1)
                {
                    imported.Add(
                        key,
                        $"it is one text for {_hosts.Count} hosts, so it labels none; separate their labels by semicolons"
                    );
                    break;
                }

                imported.Add(
                    key,
                    "for clients and the control centre"
                        + (
                            words.Length == _hosts.Count
                                ? ""
                                : $"; it has {words.Length} for {_hosts.Count} hosts, taken in their order"
                        ),
                    [.. _hosts.Zip(words, (host, word) => ($"Descriptions:{host.Name}", (object?)word))]
                );
                break;
            case "cam.serverdatepath" or "cam.serverdatapath":
                imported.Add(
                    key,
                    "a backup goes there each night, including all uploaded files, which are kept in the database",
                    ("Backup:Folder", key.Value)
                );
                break;
            case "cam.enabledsingleprocessinghost":
                var name = ForeignKey.Narrow(key.Value);
                var first = (
                    ImportedHost.Find(_hosts, name)
                    ?? _hosts.Find(h => h.Machine.Equals(name, StringComparison.OrdinalIgnoreCase))
                )?.Name
                    ?? (
                        _hosts.Count == 0 && PlainName.Is(name)
                            ? name
                            : throw key.Fault(
                                $"is '{key.Value}', which is none of cam.clusterHosts: {Names(_hosts)}; name one of them"
                            )
                    );
                imported.Add(
                    key,
                    "controllers and jobs run on that host; on the next of the list while it is down",
                    ("Failover:Prefer", string.Join(',', _hosts.Select(h => h.Name).Prepend(first).Distinct())),
                    ("Failover:Mode", SingletonMode.PreferFirst),
                    ("Jobs:EnableLoadbalance", false)
                );
                break;
            case "cam.disablelannetwork":
                imported.Add(
                    key,
                    "such a node announces no LAN address, and comes last for controllers",
                    ("Node:DisableLan", key.Flag)
                );
                break;
            case var word when Array.Find(s_keys, known => IsNear(word, known.ToLowerInvariant())) is { } near:
                imported.Pass(key, $"no key of CAMServer; {near} is");
                imported.Warnings.Add($"{key.Place}: {key.Name} is ignored. The key is called {near}.");
                break;
            default:
                imported.Pass(key, "none of CAMServer's keys for a cluster");
                break;
        }
    }

    private static List<ImportedHost> HostsOf(ForeignKey key)
    {
        if (
            key.Value.Split(" ;") is [var before, .., var last]
            && before.Contains(':', StringComparison.Ordinal)
            && last.Trim() != ""
            && !last.Contains(':', StringComparison.Ordinal)
        )
            throw key.Fault($"ends with '{last.Trim()}'; give a host its port, and begin a comment with #");
        var urls = ForeignKey
            .Narrow(key.Value)
            .Split([';', ','], StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Select(entry => UrlOf(key, entry))
            .ToList();
        if (urls.Count is 0 or > Imported.HostsMax)
            throw key.Fault($"has {urls.Count} hosts; give 1 to {Imported.HostsMax}");
        var hosts = urls.ConvertAll(url => new ImportedHost(
            (urls.Count(other => other.Host == url.Host) > 1 ? $"{url.IdnHost}-{url.Port}" : url.IdnHost)
                .Replace(':', '-')
                .TrimStart('-'),
            url.IdnHost,
            new()
            {
                ["Node:Clients"] = url.GetLeftPart(UriPartial.Authority),
                ["Node:Link"] = urls.TrueForAll(other => other.Host == url.Host) ? "127.0.0.1:0" : $"{url.Host}:0",
            }
        ));
        foreach (var (twice, _) in hosts.CountBy(h => h.Name).Where(name => name.Value > 1))
            throw key.Fault($"has {twice} twice; name each server once");
        foreach (var odd in hosts.Where(h => !PlainName.Is(h.Name)))
            throw key.Fault($"has '{odd.Name}'; {PlainName.Mend}");
        return hosts;
    }

    private static Uri UrlOf(ForeignKey key, string entry)
    {
        entry = string.Join(':', entry.Split(':', StringSplitOptions.TrimEntries));
        var text =
            entry.Contains("//", StringComparison.Ordinal) ? entry
            : NodeLink.TryParse(entry.TrimEnd('/'), out _) ? $"http://{entry}"
            : $"http://{entry}:{UsualPort}";
        return
            text.All(char.IsAscii)
            && Uri.TryCreate(text, UriKind.Absolute, out var url)
            && url is { Scheme: "http" or "https", UserInfo: "", Port: > 0 }
            ? url
            : throw key.Fault($"has '{entry}'; give host:port, separated by semicolons");
    }

    /// <summary>Whether two keys differ in one place, by two characters at most.</summary>
    private static bool IsNear(string one, string other)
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
