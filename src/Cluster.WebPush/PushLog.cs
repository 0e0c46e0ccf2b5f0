using Microsoft.Extensions.Logging;

namespace ActorCluster.WebPush;

/// <summary>Log lines of Web Push, ids 3100 to 3199.</summary>
internal static partial class PushLog
{
    [LoggerMessage(EventId = 3101, Message = "A push to {Service} has failed, and {Next}: {Reason}")]
    public static partial void PushFailed(this ILogger log, LogLevel level, string service, string next, string reason);

    [LoggerMessage(
        3102,
        LogLevel.Warning,
        "Cluster:Secret does not decrypt the key for pushes, so a new one is made. Each device gets pushes again after "
            + "its next visit. To keep the former key, give the former secret as the second one."
    )]
    public static partial void KeyUnreadable(this ILogger log);
}
