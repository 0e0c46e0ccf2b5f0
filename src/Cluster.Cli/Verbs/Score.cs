using System.Text.Json.Nodes;
using ActorCluster.Downing;
using ActorCluster.Hosting;
using ActorCluster.Membership;

namespace ActorCluster.Cli.Verbs;

/// <summary>How a resolver does over all cuts: in how many it stops everybody; and in the likely ones, into two, how often it keeps the smaller side or leaves it to chance.</summary>
internal sealed record Score(string Resolver, int StopsEverybody, int KeepsFewer, int ByChance, double Seconds)
{
    /// <summary>The best first; of equal ones that which is named first.</summary>
    public static List<Score> OfAll(int nodes) =>
        [
            .. DowningRules
                .Resolvers(new DowningOptions { QuorumSize = nodes / 2 + 1, Referee = "n1" })
                .Select(r => Of(r, nodes))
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

    private static Score Of(ISplitBrainResolver resolver, int nodes)
    {
        var cuts = CutWalk.All(resolver, nodes).ToList();
        var likely = cuts.FindAll(c => c.Groups.Length == 2);
        return new Score(
            resolver.Name,
            cuts.Count(c => c.StopsEverybody),
            likely.Count(c => c.KeepsFewer),
            likely.Count(c => c.IsRace),
            Math.Round(likely.Average(c => c.Seconds), 1)
        );
    }
}
