using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.SignalR;

/// <summary>A hub message in one hub protocol. All of its recipients on a node share it.</summary>
internal sealed class Payload(string protocol, ReadOnlyMemory<byte> bytes)
{
    public string Protocol { get; } = protocol;

    public ReadOnlyMemory<byte> Bytes { get; } = bytes;

    public SerializedHubMessage Message => field ??= new([new SerializedMessage(Protocol, Bytes)]);

    /// <summary>Null if the sender does not have that protocol.</summary>
    public static Payload? In(string protocol, Payload[] forms)
    {
        foreach (var form in forms)
            if (form.Protocol == protocol)
                return form;
        return null;
    }
}
