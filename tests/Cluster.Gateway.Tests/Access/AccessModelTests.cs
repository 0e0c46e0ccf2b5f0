using System.Collections.Concurrent;
using System.Globalization;

namespace ActorCluster.Gateway.Tests.Access;

/// <summary>Random commands on a real node, against a reference model. <c>ACCESS_SEQUENCES</c> sets how many sequences run.</summary>
public sealed class AccessModelTests(ITestOutputHelper output)
{
    private const int SequencesPerNode = 2_000;

    [Fact]
    public async Task Nobody_receives_what_the_model_forbids_and_members_miss_nothing()
    {
        var count = int.Parse(Environment.GetEnvironmentVariable("ACCESS_SEQUENCES") ?? "150", CultureInfo.InvariantCulture);
        var violations = new ConcurrentQueue<string>();
        foreach (var seeds in Enumerable.Range(1, count).Chunk(SequencesPerNode))
        {
            using var folder = new TempFolder();
            await using var node = await RealNode.StartAsync(folder);
            await Parallel.ForEachAsync(seeds, new ParallelOptions { MaxDegreeOfParallelism = 50 }, async (seed, _) =>
            {
                await using var sequence = new AccessSequence(node.Url, seed);
                foreach (var violation in await sequence.RunAsync()) violations.Enqueue(violation);
            });
        }

        output.WriteLine($"{count} sequences, {violations.Count} violations");
        var kinds = violations.GroupBy(found => (found.Split(':')[0], found.Contains("in \"conference\"", StringComparison.Ordinal)));
        Assert.True(violations.IsEmpty, string.Join('\n', kinds.Select(kind => $"{kind.Count()} times, such as {kind.MinBy(found => found.Length)}")));
    }
}
