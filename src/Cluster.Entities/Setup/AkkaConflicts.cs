using ActorCluster.Lifecycle;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>
/// Resolves conflicts with the application's other Akka.Hosting calls, so that a node works whatever comes before or
/// after it in <c>AddAkka</c>.
/// </summary>
internal static class AkkaConflicts
{
    private const string SeedNodes = OwnClusterFeature.SeedNodes;

    /// <summary>
    /// Overrides the conflicting settings. Call it when the node is added, and again after the application's last call.
    /// </summary>
    public static void Resolve(AkkaConfigurationBuilder akka)
    {
        // WithRemoting selects the remote provider, which takes precedence over the cluster provider in our HOCON.
        if (akka.ActorRefProvider is not { HasValue: true, Value: ProviderSelection.Custom })
            akka.WithActorRefProvider(ProviderSelection.Cluster.Instance);
        var present = akka.Configuration.GetOrElse(Config.Empty);
        if (HiddenShardingSettings(present) is { Length: > 0 } overrides)
            akka.AddHocon(overrides, HoconAddMode.Prepend);

        // Akka.NET would contact the seed nodes before the node can reject them.
        if (present.HasPath(SeedNodes) && present.GetStringList(SeedNodes).Count > 0)
            akka.AddHocon($"{SeedNodes} = [], {OwnClusterFeature.HadSeedNodes} = on", HoconAddMode.Prepend);
    }

    /// <summary>
    /// Returns HOCON that restores ActorCluster's sharding settings wherever the configuration has Akka's default value
    /// instead. <c>WithClustering</c> and similar calls add Akka's reference settings. If such a call comes before the
    /// node is added, those defaults take precedence over ActorCluster's values.
    /// </summary>
    private static string HiddenShardingSettings(Config present)
    {
        if (!present.HasPath("akka.cluster.sharding.guardian-name"))
            return ""; // Only the reference settings have this key, so they were not added.
        var akkaDefaults = ClusterSharding.DefaultConfig().WithFallback(ClusterSingleton.DefaultConfig());
        return string.Join(
            '\n',
            from key in KeysOf(ShardRegions.Tuning.Root, "")
            where
                present.HasPath(key)
                && akkaDefaults.HasPath(key)
                && present.GetString(key) == akkaDefaults.GetString(key)
            select $"{key} = \"{ShardRegions.Tuning.GetString(key)}\""
        );
    }

    private static IEnumerable<string> KeysOf(HoconValue value, string path) =>
        value.IsObject()
            ? value.GetObject().Items.SelectMany(item => KeysOf(item.Value, $"{path}.{item.Key}"))
            : [path[1..]];
}
