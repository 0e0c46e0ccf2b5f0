using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.SignalR;

/// <summary>Names a hub between nodes, by a hash of its class's namespace and name.</summary>
internal static class HubKey<THub>
{
    public static readonly long Value = BinaryPrimitives.ReadInt64LittleEndian(
        SHA256.HashData(Encoding.UTF8.GetBytes(typeof(THub).ToString()))
    );
}
