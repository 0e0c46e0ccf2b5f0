using Microsoft.Extensions.Logging;

namespace ActorCluster.Conferences;

/// <summary>Log lines of conferences' media, ids 1450 to 1499.</summary>
internal static partial class MediaLog
{
    [LoggerMessage(1451, LogLevel.Error, "A report on this node's media server failed; the next one follows")]
    public static partial void ReportFailed(this ILogger log, Exception cause);

    [LoggerMessage(
        1452,
        LogLevel.Warning,
        "Conference {Conference} gets no relays from {Origin}, and goes on with one server less: {Reason}"
    )]
    public static partial void RelayFailed(this ILogger log, string conference, string origin, string reason);
}
