using Akka.Actor;

namespace ActorCluster.Conferences;

/// <summary>
/// Receives the media requests of all nodes, and passes them to this node's <see cref="MediaKeeper"/>.
/// </summary>
internal sealed class MediaKeeperActor : ReceiveActor
{
    /// <summary>The actor's name, which is the same on every node.</summary>
    public const string Name = "media";

    public MediaKeeperActor(MediaKeeper keeper)
    {
        Receive<MediaCall>(call => keeper.CallAsync(call).PipeTo(Sender));
        Receive<RelayCall>(call => keeper.CallAsync(call).PipeTo(Sender));
    }

    /// <summary>Selects this actor on the node with the given address.</summary>
    public static ActorSelection At(ActorSystem system, string address) =>
        system.ActorSelection($"{address}/user/{Name}");
}
