using System.Buffers.Binary;
using System.Security.Cryptography;
using System.Text;

namespace ActorCluster.SignalR;

/// <summary>
/// The key that identifies a hub between nodes. It is a hash of the namespace and name of the hub's class.
/// </summary>
internal static class HubKey<THub>
{
    public static readonly long Value = BinaryPrimitives.ReadInt64LittleEndian(
        SHA256.HashData(Encoding.UTF8.GetBytes(typeof(THub).ToString()))
    );
}
