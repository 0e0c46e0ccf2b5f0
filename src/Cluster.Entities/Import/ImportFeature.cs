using ActorCluster.Common;
using ActorCluster.Import;
using ActorCluster.Lifecycle;
using ActorCluster.Membership;
using ActorCluster.Modules;

[assembly: Module<ImportFeature>]

namespace ActorCluster.Import;

/// <summary>Logs the settings that were imported from other products' files.</summary>
internal sealed class ImportFeature : NodeFeature, IModule
{
    public static IReadOnlyList<(string Name, Type Type)> Sections => [("Import", typeof(ImportOptions))];

    /// <summary>The entries that were read from other products' configuration files (<c>Cluster:Import</c>).</summary>
    public IReadOnlyList<ImportedKey> Imported { get; set; } = [];

    public override void Configure(NodeContext context)
    {
        foreach (var key in Imported.DistinctBy(key => (key.Key, key.Why)))
            context.Log.SettingImported(
                OneLine.Sanitize(key.Key),
                key.Became.Length > 0 ? key.Became : "nothing",
                key.Why
            );
    }
}
