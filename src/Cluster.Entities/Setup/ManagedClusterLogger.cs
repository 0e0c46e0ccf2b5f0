using Akka.Actor;
using Akka.Event;
using Akka.Hosting.Logging;

namespace ActorCluster.Hosting;

/// <summary>
/// Logs Akka.NET's own account of remoting, joining and sharding at the level Debug. The node logs those steps itself,
/// and Akka.NET's lines mislead in a managed cluster: one says that a manual join is required.
/// </summary>
internal sealed class ManagedClusterLogger : LoggerFactoryLogger
{
    private static readonly string[] s_origins =
    [
        "Akka.Cluster",
        "Akka.Remote",
        "Akka.DistributedData",
        "Cluster (akka",
        "remoting (akka",
    ];

    protected override void Log(LogEvent log, ActorPath path) =>
        base.Log(
            log is Info && (IsOfCluster(log.LogClass.FullName) || IsOfCluster(log.LogSource))
                ? new Debug(log.Cause, log.LogSource, log.LogClass, log.Message)
                : log,
            path
        );

    private static bool IsOfCluster(string? origin) =>
        s_origins.Any(start => origin?.StartsWith(start, StringComparison.Ordinal) == true);
}
