using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Membership;

namespace ActorCluster.Import;

/// <summary>A line of the import report.</summary>
/// <param name="Key">The entry's name in the imported file.</param>
/// <param name="Value">The entry's value, unless it may be confidential.</param>
/// <param name="Became">The cluster settings that the entry was translated into, or empty for none.</param>
/// <param name="Why">The explanation for the operator.</param>
internal sealed record ImportedKey(string Key, string Value, string Became, string Why);

/// <summary>The result of translating other products' configuration files into cluster settings.</summary>
internal sealed class ImportResult
{
    public const int HostsMax = 1_000;

    public SortedDictionary<string, string> Settings { get; } = new(StringComparer.Ordinal);

    public List<ImportedKey> Keys { get; } = [];

    public List<ImportedHost> Hosts { get; } = [];

    /// <summary>The entries that are mistakes, such as a misspelled key. Each stops a node's start.</summary>
    public List<string> Mistakes { get; } = [];

    /// <summary>The name of the host that the files belong to, or null if they do not identify one.</summary>
    public string? Node { get; set; }

    public bool HasSeveralMachines =>
        Hosts.DistinctBy(h => h.IsLoopback ? "" : h.Machine.ToLowerInvariant()).Skip(1).Any();

    /// <summary>Translates the given files.</summary>
    /// <exception cref="ClusterStartException">A file is malformed or inconsistent. The message says where.</exception>
    public static ImportResult FromFiles(IReadOnlyList<ForeignFile> files)
    {
        var imported = new ImportResult();
        var read = files
            .Select(file => (File: file, Keys: file.IsXml ? XmlKeys.Parse(file) : [.. IniKeys.Parse(file)]))
            .ToList();
        foreach (var (empty, _) in read.Where(r => r.Keys.Count == 0))
        {
            var expected = empty.IsXml ? "Set or Call with a name" : "key=value";
            throw empty.ErrorAt(1, 1, $"the file has no {expected}; specify the product's settings file.");
        }

        new CamServerImporter(imported).Import([.. read.Where(r => !r.File.IsXml).SelectMany(r => r.Keys)]);
        new LobsterImporter(imported).Import([.. read.Where(r => r.File.IsXml).SelectMany(r => r.Keys)]);
        return imported;
    }

    /// <summary>
    /// Selects the imported host that this node is, and adds that host's own settings. The names are tried in order,
    /// and the first that matches a host decides.
    /// </summary>
    /// <exception cref="ClusterStartException">None of the names matches a host.</exception>
    public void SelectNode(params IReadOnlyList<string> names)
    {
        if (Hosts.Count == 0)
            return;
        var host = names.Select(name => ImportedHost.Find(Hosts, name)).FirstOrDefault(h => h is not null)
            ?? throw new ClusterStartException(
                $"This node, '{names[0]}', is not one of the imported hosts: "
                    + $"{string.Join(", ", Hosts.Select(h => h.OriginalName))}. "
                    + "Set Cluster:Node:Name to one of them, or add it to the file."
            );
        Settings["Cluster:Node:Name"] = host.Name;
        foreach (var (key, value) in Hosts.Where(h => h.Name == host.Name).SelectMany(h => h.NodeSettings))
            Settings[$"Cluster:{key}"] = value;
    }

    /// <summary>
    /// Returns why a node on this machine cannot use the imported backup folder, or null if it can or if it uses
    /// another folder.
    /// </summary>
    public string? ValidateBackupFolder(string folder) =>
        Settings.GetValueOrDefault("Cluster:Backup:Folder") == folder
        && !OperatingSystem.IsWindows()
        && folder is ['\\', ..] or [_, ':', ..]
            ? $"cam.serverDatePath is '{folder}', a Windows path. "
                + "Set Cluster:Backup:Folder to that folder's path on this machine."
            : null;

    /// <summary>
    /// Applies the settings that an entry was translated into, and adds the entry to the report. A setting with a null
    /// value is only reported, because each host has its own value.
    /// </summary>
    public void Add(ForeignEntry key, string explanation, params IReadOnlyList<(string Key, object? Value)> settings)
    {
        foreach (var (name, value) in settings)
            if (value is not null)
                Settings[$"Cluster:{name}"] = OptionValues.Flatten(value).Single().Value;
        var shown = key.Value.Contains("://", StringComparison.Ordinal) ? WitnessAddress.Redact(key.Value) : key.Value;
        Keys.Add(
            new ImportedKey(key.Name, shown, string.Join(", ", settings.Select(b => $"Cluster:{b.Key}")), explanation)
        );
    }

    /// <summary>
    /// Reports an entry that is ignored. Its value is hidden unless it is a boolean, because it may be a password.
    /// </summary>
    public void Ignore(ForeignEntry key, string explanation) =>
        Add(bool.TryParse(key.Value, out _) ? key : key with { Values = ["(not shown)"] }, explanation);
}
