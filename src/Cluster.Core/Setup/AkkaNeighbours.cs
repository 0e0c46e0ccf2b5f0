using ActorCluster.Lifecycle;
using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding;
using Akka.Cluster.Tools.Singleton;
using Akka.Configuration;
using Akka.Configuration.Hocon;
using Akka.Hosting;

namespace ActorCluster.Hosting;

/// <summary>Makes a node work whatever stands before or after it in <c>AddAkka</c>.</summary>
internal static class AkkaNeighbours
{
    private const string SeedNodes = OwnClusterFeature.SeedNodes;

    /// <summary>To be called when the node is added, and again when all others have been. Returns warnings.</summary>
    public static IEnumerable<string> Settle(AkkaConfigurationBuilder akka)
    {
        // WithRemoting chooses the remote provider, which beats the one in our settings.
        if (akka.ActorRefProvider is not { HasValue: true, Value: ProviderSelection.Custom })
            akka.WithActorRefProvider(ProviderSelection.Cluster.Instance);
        var present = akka.Configuration.GetOrElse(Config.Empty);
        if (HidesOurSharding(present) is { Length: > 0 } ours)
            akka.AddHocon(ours, HoconAddMode.Prepend);
        if (!present.HasPath(SeedNodes) || present.GetStringList(SeedNodes).Count == 0)
            return [];
        akka.AddHocon($"{SeedNodes} = []", HoconAddMode.Prepend);
        return
        [
            $"{SeedNodes} is ignored: nodes find each other through the database, and a first seed node would form a second cluster. Remove it.",
        ];
    }

    /// <summary>
    /// <c>WithClustering</c> and its like add Akka's reference settings, which hide ours if they come first. Returns ours for each key that has
    /// Akka's default value.
    /// </summary>
    private static string HidesOurSharding(Config present)
    {
        if (!present.HasPath("akka.cluster.sharding.guardian-name"))
            return ""; // Only the reference settings name it.
        var stock = ClusterSharding.DefaultConfig().WithFallback(ClusterSingleton.DefaultConfig());
        return string.Join(
            '\n',
            from key in KeysOf(ShardRegions.Tuning.Root, "")
            where present.HasPath(key) && stock.HasPath(key) && present.GetString(key) == stock.GetString(key)
            select $"{key} = \"{ShardRegions.Tuning.GetString(key)}\""
        );
    }

    private static IEnumerable<string> KeysOf(HoconValue value, string path) =>
        value.IsObject()
            ? value.GetObject().Items.SelectMany(item => KeysOf(item.Value, $"{path}.{item.Key}"))
            : [path[1..]];
}
