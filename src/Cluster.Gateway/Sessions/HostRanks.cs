using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Gateway;

/// <summary>
/// Ranks the nodes in a client's failover list, lowest first. A rank does not depend on the other nodes, so the failure
/// of one node does not reorder the rest.
/// </summary>
internal static class HostRanks
{
    /// <summary>Ranks a node by its position in a configured list. Nodes that are not listed come last.</summary>
    public static ulong InList(string node, ImmutableArray<string> list) =>
        list.IndexOf(node) is >= 0 and var index ? (ulong)index : ulong.MaxValue;

    /// <summary>Ranks a node for a key by rendezvous hashing, which gives the same result in every process.</summary>
    public static ulong ByHash(string node, string key) =>
        BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{node}\n{key}")));
}
