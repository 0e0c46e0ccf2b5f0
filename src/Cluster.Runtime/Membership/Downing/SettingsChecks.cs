using ActorCluster.Common;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using Akka.Configuration;

namespace ActorCluster.Membership;

/// <summary>
/// Produces warnings about settings that are valid by themselves, but dangerous in combination with other settings or
/// with the current members.
/// </summary>
internal static class SettingsChecks
{
    /// <summary>Returns the Akka.NET settings with which a node must not start.</summary>
    public static IEnumerable<string> MistakesIn(Config config)
    {
        var provider = config.GetString("akka.cluster.downing-provider-class");
        if (provider != typeof(DowningProvider).AssemblyQualifiedName)
            yield return $"akka.cluster.downing-provider-class is '{provider}': "
                + "that provider and the database may keep different sides of a network partition, which stops both. "
                + "Remove the setting.";
        if (config.GetInt("akka.cluster.min-nr-of-members") is > 1 and var minimum)
            yield return $"akka.cluster.min-nr-of-members is {minimum}: "
                + "with fewer members no room opens, and no node can bootstrap the cluster. Set it to 1.";
    }

    public static IEnumerable<string> CheckAkka(Config config, int members)
    {
        if (
            CheckMonitoring(config.GetInt("akka.cluster.failure-detector.monitored-by-nr-of-members"), members) is
            { } monitoringWarning
        )
            yield return monitoringWarning;
        if (config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size", null) is < 1 << 20 and var frameBytes)
            yield return $"akka.remote.dot-netty.tcp.maximum-frame-size is {frameBytes} bytes: "
                + "larger messages are dropped, among them the list of shards. Give 4MiB.";
    }

    /// <summary>
    /// Returns a warning if the failure detector does not monitor all members; otherwise null. An unmonitored member
    /// counts as reachable, so an isolated node may consider itself the larger side.
    /// </summary>
    public static string? CheckMonitoring(int monitored, int members) =>
        monitored >= members - 1
            ? null
            : $"akka.cluster.failure-detector.monitored-by-nr-of-members is {monitored} with {members} members, "
                + $"so no node sees a whole network partition. Set it to {members} or more.";

    /// <summary>Returns a warning if this node's link is loopback and another member's is not; else null.</summary>
    public static string? CheckLink(Incarnation self, IEnumerable<Incarnation> members) =>
        NodeLink.IsLoopback(self.Address)
        && members.FirstOrDefault(member => !NodeLink.IsLoopback(member.Address)) is { } other
            ? $"{other.Name} runs at {other.Address}. {DescribeLoopback([self])}."
            : null;

    /// <summary>Names the nodes whose link is loopback, and the fix; null if there are none.</summary>
    public static string? DescribeLoopback(IEnumerable<Incarnation> nodes) =>
        nodes.Where(node => NodeLink.IsLoopback(node.Address)).Select(node => node.Name).ToList() is [_, ..] names
            ? $"Other machines cannot reach the loopback link of {string.Join(" and ", names)}: on several machines, "
                + "set Cluster:Node:LinkHost or Cluster:Node:Link to each machine's own address"
            : null;

    public static IEnumerable<string> CheckDowning(
        DowningOptions options,
        ISplitBrainResolver resolver,
        IReadOnlyList<Incarnation> members
    )
    {
        var voters = members.Count(m => m.Has(options.Role));
        if (options.Role.Length > 0 && voters == 0)
            yield return $"Cluster:Downing:Role is '{options.Role}', which no member has, so all members vote. "
                + "Start a node that has this role in Cluster:Node:Roles, or remove the setting.";
        if (voters == 0)
            voters = members.Count;
        if (resolver is StaticQuorum && voters <= options.QuorumSize)
            yield return $"Cluster:Downing:QuorumSize is {options.QuorumSize} with {voters} voting members, "
                + "so any network partition between them stops all nodes. Start more nodes, or lower it.";
        if (resolver is KeepReferee && options.Referee.Length > 0 && members.All(m => m.Name != options.Referee))
            yield return $"Cluster:Downing:Referee is '{options.Referee}', which is not a member, "
                + $"so a network partition {(options.Strict ? "stops all nodes" : "takes longer to resolve")}. "
                + "Start it, or name another one.";
        if (resolver is ApplicationResolver { FirstError: { } error })
            yield return error;
    }
}
