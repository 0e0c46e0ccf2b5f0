using Microsoft.AspNetCore.SignalR.Protocol;

namespace ActorCluster.SignalR;

/// <summary>Serializes a hub's messages on the caller's thread, so that no object of the application is used after the call.</summary>
internal sealed class HubSerializer(IHubProtocol[] protocols, int bytesMax)
{
    /// <summary>Once for each of the hub's protocols.</summary>
    /// <exception cref="ArgumentException">The message is too large.</exception>
    public Payload[] Serialize(InvocationMessage message)
    {
        var forms = new Payload[protocols.Length];
        for (var i = 0; i < forms.Length; i++)
        {
            forms[i] = Serialize(message, protocols[i]);
            if (forms[i].Bytes.Length <= bytesMax)
                continue;
            throw new ArgumentException(
                $"The message '{message.Target}' was sent to nobody: it has {forms[i].Bytes.Length} bytes as {protocols[i].Name}, "
                    + $"and {nameof(ClusterBackplaneOptions.MaxMessageBytes)} is {bytesMax}. Send less at once, or raise that option."
            );
        }
        return forms;
    }

    public static Payload Serialize(InvocationMessage message, IHubProtocol protocol) =>
        new(protocol.Name, protocol.GetMessageBytes(message));

    public IHubProtocol ProtocolOf(Payload payload) => protocols.First(protocol => protocol.Name == payload.Protocol);
}
