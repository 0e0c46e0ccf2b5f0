using Akka.Actor;
using Akka.Event;
using Akka.Hosting.Logging;

namespace ActorCluster.Sample;

/// <summary>Akka.NET's log without the errors of links that end with their node: the node says once that it is out. Akka.Hosting's logger heeds no filter.</summary>
internal sealed class AkkaLog : LoggerFactoryLogger
{
    protected override void Log(LogEvent log, ActorPath path)
    {
        if (
            log.Cause?.GetType().Name
            is not ("EndpointDisassociatedException" or "InvalidAssociation" or "ShutDownAssociation")
        )
            base.Log(log, path);
    }
}
