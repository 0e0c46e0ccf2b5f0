using Akka.Actor;

namespace ActorCluster.Tests.Testing;

internal sealed class Echo : UntypedActor
{
    protected override void OnReceive(object message) => Sender.Tell(message);
}
