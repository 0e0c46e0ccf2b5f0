using ActorCluster.Downing;
using ActorCluster.Hosting;
using Akka.Configuration;

namespace ActorCluster.Membership;

/// <summary>Finds settings that are valid alone, but dangerous with others or with the current members.</summary>
internal static class SettingsChecks
{
    public static IEnumerable<string> OfAkka(Config config, int members)
    {
        if (
            config.GetString("akka.cluster.downing-provider-class") is var provider
            && provider != typeof(DowningProvider).AssemblyQualifiedName
        )
            yield return $"akka.cluster.downing-provider-class is '{provider}': it and the database may keep different sides of a network partition, which stops both. Remove the setting.";
        if (config.GetInt("akka.cluster.min-nr-of-members") is > 1 and var least)
            yield return $"akka.cluster.min-nr-of-members is {least}: with fewer no room opens, and no node can bootstrap the cluster. Set it to 1.";
        if (OfWatching(config.GetInt("akka.cluster.failure-detector.monitored-by-nr-of-members"), members) is { } blind)
            yield return blind;
        if (config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size", null) is < 1 << 20 and var frame)
            yield return $"akka.remote.dot-netty.tcp.maximum-frame-size is {frame} bytes: larger messages vanish, among them the list of shards. Give 4MiB.";
    }

    /// <summary>
    /// A member that is not monitored counts as reachable, so an isolated node may consider itself the larger side.
    /// </summary>
    public static string? OfWatching(int watched, int members) =>
        watched >= members - 1
            ? null
            : $"akka.cluster.failure-detector.monitored-by-nr-of-members is {watched} with {members} members, so no node sees a whole network partition. Set it to {members} or more.";

    public static IEnumerable<string> OfDowning(
        DowningOptions options,
        ISplitBrainResolver resolver,
        IReadOnlyList<Incarnation> members
    )
    {
        var voters = members.Count(m => m.Has(options.Role));
        if (options.Role.Length > 0 && voters == 0)
            yield return $"Cluster:Downing:Role is '{options.Role}', which no member has, so all vote. Start a node with it in Cluster:Node:Roles, or empty the key.";
        if (voters == 0)
            voters = members.Count;
        if (resolver is StaticQuorum && voters <= options.QuorumSize)
            yield return $"Cluster:Downing:QuorumSize is {options.QuorumSize} with {voters} voting members, so any network partition between them stops all nodes. Start more nodes, or lower it.";
        if (resolver is KeepReferee && options.Referee.Length > 0 && members.All(m => m.Name != options.Referee))
            yield return $"Cluster:Downing:Referee is '{options.Referee}', which is not a member, so a network partition {(options.Strict ? "stops all nodes" : "is decided late")}. Start it, or name another one.";
        if (resolver is ApplicationResolver { Fault: { } fault })
            yield return fault;
    }
}
