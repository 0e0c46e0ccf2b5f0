using Akka.Actor;

namespace Shop;

/// <summary>Runs on one node at a time. A real one would pass its fencing token along with each write.</summary>
internal sealed class Cashier(long fencingToken) : UntypedActor
{
    protected override void OnReceive(object message) =>
        Sender.Tell($"term {fencingToken} in process {Environment.ProcessId}");
}
