using System.Buffers.Binary;
using System.Collections.Immutable;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.Gateway;

/// <summary>Where a node stands among the hosts of a client; the lowest first. No rank depends on who else is there, so a node that fails changes nothing between the others.</summary>
internal static class HostRanks
{
    public static ulong InList(string node, ImmutableArray<string> list) =>
        list.IndexOf(node) is >= 0 and var at ? (ulong)at : ulong.MaxValue;

    /// <summary>Rendezvous hashing; the same in every process.</summary>
    public static ulong For(string node, string key) =>
        BinaryPrimitives.ReadUInt64BigEndian(SHA256.HashData(Encoding.UTF8.GetBytes($"{node}\n{key}")));
}
