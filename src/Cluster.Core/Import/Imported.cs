using System.Net;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Membership;

namespace ActorCluster.Import;

/// <summary>What became of an entry: keys of ours, or none; and why.</summary>
internal sealed record ImportedKey(string Key, string Value, string Became, string Why);

/// <summary>A node that a file lists.</summary>
/// <param name="Name">Of the node.</param>
/// <param name="Machine">Its host name or address.</param>
/// <param name="Own">Settings for that node alone.</param>
internal sealed record ImportedHost(string Name, string Machine, Dictionary<string, string> Own)
{
    /// <summary>What the file calls it, where that cannot be a node's name; else the name.</summary>
    public string Called { get; init; } = Name;

    public bool IsLoopback =>
        Machine.Equals("localhost", StringComparison.OrdinalIgnoreCase)
        || (IPAddress.TryParse(Machine, out var at) && IPAddress.IsLoopback(at));

    /// <summary>People write a machine with its domain and without.</summary>
    public static ImportedHost? Find(IReadOnlyList<ImportedHost> hosts, string name)
    {
        return Only(h => Same(Composed(h.Called), Composed(name)))
            ?? Only(h => Same(h.Name, name.Replace(':', '-')))
            ?? Only(h => Same(h.Machine, Bare(name)))
            ?? Only(h => Same(Short(h.Machine), Bare(name)) || Same(h.Machine, Short(name)));

        ImportedHost? Only(Func<ImportedHost, bool> fits) =>
            hosts.Where(fits).DistinctBy(h => h.Name).ToList() is [var one] ? one : null;
        static string Composed(string text) => Rooms.ChatNames.TryForm(text) ?? text;
        static bool Same(string one, string other) => one.Equals(other, StringComparison.OrdinalIgnoreCase);
        static string Bare(string host) => NodeLink.TryParse(host, out var link) ? link.Host : host;
        static string Short(string host) =>
            IPAddress.TryParse(Bare(host), out _) ? Bare(host) : Bare(host).Split('.')[0];
    }
}

/// <summary>Files of other products as settings of ours.</summary>
internal sealed class Imported
{
    public const int HostsMax = 1_000;

    public SortedDictionary<string, string> Settings { get; } = new(StringComparer.Ordinal);

    public List<ImportedKey> Keys { get; } = [];

    public List<ImportedHost> Hosts { get; } = [];

    /// <summary>Entries that were probably meant otherwise.</summary>
    public List<string> Warnings { get; } = [];

    /// <summary>Which of the hosts the files are of; null where they do not say.</summary>
    public string? Node { get; set; }

    public bool HasSeveralMachines =>
        Hosts.DistinctBy(h => h.IsLoopback ? "" : h.Machine.ToLowerInvariant()).Skip(1).Any();

    /// <exception cref="ClusterStartException">A file is malformed, or contradicts itself; says where.</exception>
    public static Imported Of(IReadOnlyList<ForeignFile> files)
    {
        var imported = new Imported();
        var read = files
            .Select(file => (File: file, Keys: file.IsXml ? XmlKeys.Of(file) : [.. IniKeys.Of(file)]))
            .ToList();
        foreach (var (empty, _) in read.Where(r => r.Keys.Count == 0))
            throw empty.Fault(
                1,
                1,
                $"the file has no {(empty.IsXml ? "Set or Call with a name" : "key=value")}; name the product's file of settings."
            );
        new CamServer(imported).Take([.. read.Where(r => !r.File.IsXml).SelectMany(r => r.Keys)]);
        new Lobster(imported).Take([.. read.Where(r => r.File.IsXml).SelectMany(r => r.Keys)]);
        return imported;
    }

    /// <summary>Adds what holds for one node alone: the first of these names that is among the hosts.</summary>
    /// <exception cref="ClusterStartException">None is.</exception>
    public void BeNode(params IReadOnlyList<string> names)
    {
        if (Hosts.Count == 0)
            return;
        var host = names.Select(name => ImportedHost.Find(Hosts, name)).FirstOrDefault(h => h is not null)
            ?? throw new ClusterStartException(
                $"This node, '{names[0]}', is none of the imported hosts: {string.Join(", ", Hosts.Select(h => h.Called))}. "
                    + "Set Cluster:Node:Name to one of them, or add it to the file."
            );
        Settings["Cluster:Node:Name"] = host.Name;
        foreach (var (key, value) in Hosts.Where(h => h.Name == host.Name).SelectMany(h => h.Own))
            Settings[$"Cluster:{key}"] = value;
    }

    /// <summary>Why a node on this machine cannot use the imported backup folder; null if it can, or if it has another one.</summary>
    public string? FolderFault(string folder) =>
        Settings.GetValueOrDefault("Cluster:Backup:Folder") == folder
        && !OperatingSystem.IsWindows()
        && folder is ['\\', ..] or [_, ':', ..]
            ? $"cam.serverDatePath is '{folder}', a path of Windows. Set Cluster:Backup:Folder to where this machine has that folder."
            : null;

    /// <summary>Notes what an entry became. A setting without a value is named only: each host has its own.</summary>
    public void Add(ForeignKey key, string why, params IReadOnlyList<(string Key, object? Value)> became)
    {
        foreach (var (name, value) in became)
            if (value is not null)
                Settings[$"Cluster:{name}"] = OptionValues.Of(value).Single().Value;
        var shown = key.Value.Contains("://", StringComparison.Ordinal) ? WitnessAddress.Shown(key.Value) : key.Value;
        Keys.Add(new ImportedKey(key.Name, shown, string.Join(", ", became.Select(b => $"Cluster:{b.Key}")), why));
    }

    /// <summary>Notes an entry that becomes nothing, and whose value may be a password.</summary>
    public void Pass(ForeignKey key, string why) =>
        Add(bool.TryParse(key.Value, out _) ? key : key with { Values = ["(not shown)"] }, why);
}
