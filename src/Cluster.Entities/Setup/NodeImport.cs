using System.Net.NetworkInformation;
using ActorCluster.Common;
using ActorCluster.Import;
using Microsoft.Extensions.Configuration;

namespace ActorCluster.Hosting;

/// <summary>
/// Reads the configuration files of other products when a node starts. Their settings override the application's
/// defaults, and are overridden by the <c>Cluster</c> section.
/// </summary>
internal static class NodeImport
{
    /// <summary>Reads the files that <c>Cluster:Import</c> names, and identifies this node among their hosts.</summary>
    /// <exception cref="ClusterStartException">A file cannot be used, or does not list this node.</exception>
    public static ImportResult Read(ClusterOptions defaults, IConfigurationSection section)
    {
        var files = defaults.Import;

        // Binding errors are ignored here, because they are reported when the whole section is bound.
        _ = ClusterOptionsBinder.Bind(files, section.GetSection("Import"));
        var imported = ImportResult.FromFiles([
            .. new[] { files.CamIni, files.LoadBalanceXml, files.FactoryXml }
                .Where(path => path.Length > 0)
                .Select(path => ForeignFile.Read(path) with { EncodingName = files.Encoding }),
        ]);
        if ((section["Node:Name"]?.Trim() ?? imported.Node) is { } nodeName)
            imported.SelectNode(nodeName);
        else if (imported.Hosts is [var only])
            imported.SelectNode(only.Name);
        else if (imported.Hosts.Count > 0)
            imported.SelectNode([Environment.MachineName, .. OwnAddresses(), defaults.Node.Name]);
        return imported;
    }

    /// <summary>
    /// Returns an error for each requirement of the imported files that the combined settings do not meet.
    /// </summary>
    public static IEnumerable<string> Validate(ImportResult imported, ClusterOptions options)
    {
        if (imported.HasSeveralMachines && options.Store.Postgres.Length == 0)
            yield return $"Cluster:Store:Postgres is missing: the imported hosts ({options.Hosts}) "
                + "are several machines, which cannot share a file. "
                + "Give the connection string of a PostgreSQL database that all nodes can reach.";
        var folder = OptionValues
            .Flatten(options)
            .FirstOrDefault(setting => setting.Key == "Cluster:Backup:Folder")
            .Value;
        if (imported.ValidateBackupFolder(folder ?? "") is { } error)
            yield return error;
    }

    private static IEnumerable<string> OwnAddresses() =>
        NetworkInterface
            .GetAllNetworkInterfaces()
            .SelectMany(adapter => adapter.GetIPProperties().UnicastAddresses)
            .Select(unicast => $"{unicast.Address}");
}
