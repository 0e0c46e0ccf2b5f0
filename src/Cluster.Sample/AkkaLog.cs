using Akka.Actor;
using Akka.Event;
using Akka.Hosting.Logging;

namespace ActorCluster.Sample;

/// <summary>
/// Forwards Akka.NET's log, except for the errors of remoting connections to a node that has gone. They add nothing to
/// the one line that reports the downed node. Dropping them needs a logger class, because Akka.Hosting's logger ignores
/// log filters.
/// </summary>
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
