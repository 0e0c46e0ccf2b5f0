using Microsoft.Extensions.Logging;

namespace ActorCluster.Conferences;

/// <summary>The log messages of conferences' media rooms, with ids 1450 to 1499.</summary>
internal static partial class MediaLog
{
    [LoggerMessage(1451, LogLevel.Error, "Reporting the state of this node's media server failed, and will be retried")]
    public static partial void ReportFailed(this ILogger log, Exception cause);

    [LoggerMessage(
        1452,
        LogLevel.Warning,
        "Conference {Conference} cannot receive media relays from {Origin}, and continues with one server fewer: "
            + "{Reason}"
    )]
    public static partial void RelayFailed(this ILogger log, string conference, string origin, string reason);
}
