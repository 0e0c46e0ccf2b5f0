using ActorCluster.Sharding;
using Akka.Actor;
using Akka.Cluster.Sharding.Serialization;
using Google.Protobuf;

namespace ActorCluster.Tests.Sharding;

public sealed class StableShardingSerializerTests
{
    private const string Manifest = StableShardingSerializer.CoordinatorState;

    [Fact]
    public async Task A_coordinators_state_is_written_in_an_order_that_no_hash_code_decides_and_Akka_reads_it()
    {
        using var system = (ExtendedActorSystem)ActorSystem.Create("stable", ShardRegions.Config);
        var akkas = new ClusterShardingMessageSerializer(system);
        var bytes = StateWithUnallocated(Enumerable.Range(100, 50).Select(shard => $"{shard}"));
        var state = akkas.FromBinary(bytes, Manifest);

        var ours = system.Serialization.FindSerializerFor(state);

        Assert.NotEqual(bytes, akkas.ToBinary(state));
        Assert.Equal(bytes, ours.ToBinary(state));
        Assert.Equal(akkas.Identifier, ours.Identifier);
        Assert.Equal(Manifest, akkas.Manifest(state));
        await system.Terminate();
    }

    private static byte[] StateWithUnallocated(IEnumerable<string> shards)
    {
        using var bytes = new MemoryStream();
        using var output = new CodedOutputStream(bytes);
        foreach (var shard in shards)
        {
            output.WriteTag(4, WireFormat.WireType.LengthDelimited);
            output.WriteString(shard);
        }

        output.Flush();
        return bytes.ToArray();
    }
}
