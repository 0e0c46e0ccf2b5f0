using Microsoft.Extensions.Logging;

namespace ActorCluster.Commands;

/// <summary>The log messages for failures of the application's filters, policy and user directory.</summary>
internal static partial class CommandLog
{
    [LoggerMessage(
        2301,
        LogLevel.Error,
        "A message filter failed, so the message was rejected. This error is logged at most once in 10 s."
    )]
    public static partial void FilterFailed(this ILogger log, Exception cause);

    [LoggerMessage(
        2303,
        LogLevel.Error,
        "The room policy failed, so the request was rejected. This error is logged at most once in 10 s."
    )]
    public static partial void PolicyFailed(this ILogger log, Exception cause);

    [LoggerMessage(
        2302,
        LogLevel.Error,
        "The user directory failed, so the client must retry. This error is logged at most once in 10 s."
    )]
    public static partial void DirectoryFailed(this ILogger log, Exception cause);
}
