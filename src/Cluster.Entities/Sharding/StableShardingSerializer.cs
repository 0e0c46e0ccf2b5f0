using Akka.Actor;
using Akka.Cluster.Sharding.Serialization;
using Google.Protobuf;

namespace ActorCluster.Sharding;

/// <summary>
/// Extends Akka's serializer of sharding messages so that a coordinator's state has the same bytes on every node.
/// </summary>
/// <remarks>
/// Akka's distributed data replicators compare digests of those bytes. Akka writes the shards in the order of their
/// hash codes, which differ between processes. So the digests would never match, and nodes would keep sending each
/// other the whole state twice a second. The sorted bytes remain readable by Akka's own serializer.
/// </remarks>
internal sealed class StableShardingSerializer(ExtendedActorSystem system) : ClusterShardingMessageSerializer(system)
{
    /// <summary>
    /// The manifest that Akka's serializer gives to the coordinator's state, whose type is internal to Akka.
    /// </summary>
    public const string CoordinatorState = "AA";

    private const int AkkasIdentifier = 13;

    private static readonly Comparer<byte[]> s_bytewise = Comparer<byte[]>.Create(
        static (a, b) => a.AsSpan().SequenceCompareTo(b)
    );

    public override int Identifier => AkkasIdentifier;

    /// <summary>Sorts the fields of a Protocol Buffers message whose fields are all unordered sets.</summary>
    public static byte[] Sorted(byte[] message)
    {
        List<byte[]> fields = [];
        using var input = new CodedInputStream(message);
        for (var start = 0; input.ReadTag() != 0; start = (int)input.Position)
        {
            input.SkipLastField();
            fields.Add(message[start..(int)input.Position]);
        }

        fields.Sort(s_bytewise);
        var sorted = new List<byte>(message.Length);
        foreach (var field in fields)
            sorted.AddRange(field);
        return [.. sorted];
    }

    public override byte[] ToBinary(object obj) =>
        Manifest(obj) == CoordinatorState ? Sorted(base.ToBinary(obj)) : base.ToBinary(obj);
}
