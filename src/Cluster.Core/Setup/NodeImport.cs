using System.Net.NetworkInformation;
using ActorCluster.Common;
using ActorCluster.Import;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Hosting;

/// <summary>Imported files as a starting node takes them: over the program's defaults, and under the section.</summary>
internal static class NodeImport
{
    /// <exception cref="ClusterStartException">A file cannot be used, or does not know this node.</exception>
    public static Imported Read(ClusterOptions defaults, IConfigurationSection section)
    {
        var files = defaults.Import;
        _ = ClusterOptionsBinder.Bind(files, section.GetSection(nameof(defaults.Import))); // Its faults are told with all others.
        var imported = Imported.Of([
            .. new[] { files.CamIni, files.LoadBalanceXml, files.FactoryXml }
                .Where(path => path.Length > 0)
                .Select(ForeignFile.Read),
        ]);
        if ((section["Node:Name"]?.Trim() ?? imported.Node) is { } said)
            imported.BeNode(said);
        else if (imported.Hosts is [var only])
            imported.BeNode(only.Name);
        else if (imported.Hosts.Count > 0)
            imported.BeNode([Environment.MachineName, .. OwnAddresses(), defaults.Node.Name]);
        return imported;
    }

    /// <summary>What the files ask for, and all settings together do not give.</summary>
    public static IEnumerable<string> Faults(Imported imported, ClusterOptions options)
    {
        if (imported.HasSeveralMachines && options.Store.Postgres.Length == 0)
            yield return $"Cluster:Store:Postgres is missing: the imported hosts ({options.Hosts}) are several machines, which cannot share a file. Give the connection string of a database that all reach.";
        if (imported.FolderFault(options.Backup.Folder) is { } fault)
            yield return fault;
    }

    private static IEnumerable<string> OwnAddresses() =>
        NetworkInterface
            .GetAllNetworkInterfaces()
            .SelectMany(n => n.GetIPProperties().UnicastAddresses)
            .Select(a => $"{a.Address}");
}
