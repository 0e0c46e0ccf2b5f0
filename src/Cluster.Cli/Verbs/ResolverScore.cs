using System.Text.Json.Nodes;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Membership;

namespace ActorCluster.Cli.Verbs;

/// <summary>The rating of a split-brain resolver over all network partitions.</summary>
/// <param name="Resolver">The resolver's name.</param>
/// <param name="StopsEverybody">The number of partitions in which all nodes stop.</param>
/// <param name="KeepsFewer">
/// The number of two-way partitions, which are the likely ones, in which the smaller side survives.
/// </param>
/// <param name="ByChance">The number of two-way partitions in which a race decides which side survives.</param>
/// <param name="Seconds">The average time to resolve a two-way partition.</param>
internal sealed record ResolverScore(string Resolver, int StopsEverybody, int KeepsFewer, int ByChance, double Seconds)
{
    /// <summary>
    /// Rates all resolvers and returns the best first. Resolvers with equal ratings keep their listed order.
    /// </summary>
    public static List<ResolverScore> RateAll(int nodes) =>
        [
            .. DowningRules
                .Resolvers(new DowningOptions { QuorumSize = nodes / 2 + 1, Referee = "n1" })
                .Select(r => Rate(r, nodes))
                .OrderBy(s => (s.StopsEverybody, s.KeepsFewer, s.ByChance)),
        ];

    public JsonObject ToJson() =>
        new()
        {
            ["resolver"] = Resolver,
            ["stopsEverybody"] = StopsEverybody,
            ["keepsFewer"] = KeepsFewer,
            ["byChance"] = ByChance,
            ["seconds"] = Seconds,
        };

    private static ResolverScore Rate(ISplitBrainResolver resolver, int nodes)
    {
        var partitions = CutWalk.All(resolver, nodes).ToList();
        var twoWay = partitions.FindAll(c => c.Groups.Length == 2);
        return new ResolverScore(
            resolver.Name,
            partitions.Count(c => c.StopsEverybody),
            twoWay.Count(c => c.KeepsFewer),
            twoWay.Count(c => c.IsRace),
            Math.Round(twoWay.Average(c => c.Seconds), 1)
        );
    }
}
