using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>
/// Serializes a hub's messages on the caller's thread, so that the application's objects are not accessed after the
/// call returns.
/// </summary>
internal sealed class HubSerializer(IHubProtocol[] protocols, int bytesMax)
{
    /// <summary>Serializes a message in each of the hub's protocols.</summary>
    /// <exception cref="ArgumentException">The message is too large.</exception>
    public Payload[] Serialize(InvocationMessage message)
    {
        var payloads = new Payload[protocols.Length];
        for (var i = 0; i < payloads.Length; i++)
        {
            payloads[i] = Serialize(message, protocols[i]);
            if (payloads[i].Bytes.Length <= bytesMax)
                continue;
            throw new ArgumentException(
                $"The message '{message.Target}' was not sent to any client: "
                    + $"it has {payloads[i].Bytes.Length} bytes as {protocols[i].Name}, "
                    + $"and {nameof(ClusterBackplaneOptions.MaxMessageBytes)} is {bytesMax}. "
                    + "Send less at once, or raise that option."
            );
        }
        return payloads;
    }

    public static Payload Serialize(InvocationMessage message, IHubProtocol protocol) =>
        new(protocol.Name, protocol.GetMessageBytes(message));

    public IHubProtocol ProtocolOf(Payload payload) => protocols.First(protocol => protocol.Name == payload.Protocol);
}
