using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using Akka.Actor;
using Akka.Cluster.Hosting;
using Akka.Cluster.Sharding;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Membership;

/// <summary>Nodes that are emptied, with rooms that people talk in and a region of the program's own.</summary>
public sealed class DrainsTests(ITestOutputHelper output)
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(30);

    [Fact]
    public async Task A_node_that_drains_loses_its_rooms_and_gets_them_back_when_that_is_taken_back()
    {
        var net = new TestNet(output)
        {
            With = akka =>
                akka.WithPlacedShardRegion<Echo>(
                    "echo",
                    (_, _, _) => _ => Props.Create<Echo>(),
                    HashCodeMessageExtractor.Create(20, message => message as string),
                    new ShardOptions()
                ),
        };
        await using (net)
        {
            var nodes = await net.StartInOrderAsync("ann", "bob");
            var (ann, bob) = (nodes[0], nodes[1]);
            await net.JoinRoomsAsync(ann);
            foreach (var word in Enumerable.Range(0, 30).Select(i => $"word {i}"))
                Assert.Equal(word, await ann.Region<Echo>().Ask<string>(word, Patience));
            await TestNet.UntilAsync(
                "bob has rooms and words",
                () => (Has(bob, "room"), Has(bob, "echo")),
                found => found == (true, true),
                Patience
            );

            Assert.Contains(
                "members are ann, bob.",
                (await ann.Get<IDrains>().DrainAsync("carl")).Reason,
                StringComparison.Ordinal
            );
            Assert.Equal(new DrainAnswer(true, ""), await ann.Get<IDrains>().DrainAsync("bob"));
            Assert.Contains(
                "No other node would be left",
                (await bob.Get<IDrains>().DrainAsync("ann")).Reason,
                StringComparison.Ordinal
            );
            while (Has(bob, "room") || Has(bob, "echo") || Has(bob, "presence"))
                await net.SayInRoomsAsync(bob);
            await net.SayInRoomsAsync(bob);

            Assert.True((await bob.Get<IDrains>().TakeBackAsync("bob")).Done);
            await TestNet.UntilAsync("bob has rooms again", () => Has(bob, "room"), Patience);
            await net.SayInRoomsAsync(ann);
        }

        static bool Has(TestNode node, string type) =>
            node
                .Features.Get<DiagnosticsFeature>()
                .Shards!.Latest()
                .Shards.Any(s => s.Type == type && s.Count > 0 && s.Node.Port == node.Port);
    }

    private sealed class Echo : ReceiveActor
    {
        public Echo() => ReceiveAny(message => Sender.Tell(message));
    }
}
