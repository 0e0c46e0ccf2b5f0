using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.SignalR;

/// <summary>A hub message in one hub protocol. All of its recipients on a node share it.</summary>
internal sealed class Payload(string protocol, ReadOnlyMemory<byte> bytes)
{
    public string Protocol { get; } = protocol;

    public ReadOnlyMemory<byte> Bytes { get; } = bytes;

    public SerializedHubMessage Message => field ??= new([new SerializedMessage(Protocol, Bytes)]);

    /// <summary>
    /// Returns the payload in the given protocol, or null if the sending node does not have that protocol.
    /// </summary>
    public static Payload? Find(string protocol, Payload[] payloads)
    {
        foreach (var payload in payloads)
            if (payload.Protocol == protocol)
                return payload;
        return null;
    }
}
