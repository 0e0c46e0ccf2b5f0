using Akka.Actor;

namespace ActorCluster.Conferences;

/// <summary>Where other nodes reach the <see cref="MediaKeeper"/> of this one.</summary>
internal sealed class MediaKeeperActor : ReceiveActor
{
    /// <summary>Its name.</summary>
    public const string Name = "media";

    public MediaKeeperActor(MediaKeeper keeper)
    {
        Receive<MediaCall>(call => keeper.CallAsync(call).PipeTo(Sender));
        Receive<RelayCall>(call => keeper.CallAsync(call).PipeTo(Sender));
    }

    /// <summary>That of the node with this address.</summary>
    public static ActorSelection At(ActorSystem system, string address) =>
        system.ActorSelection($"{address}/user/{Name}");
}
