using Microsoft.Extensions.Logging;

namespace ActorCluster.Feed;

/// <summary>The log messages of feed handlers.</summary>
internal static partial class FeedLog
{
    [LoggerMessage(
        2310,
        LogLevel.Warning,
        "Feed handler {Name} failed at event {Event} ({Room}, seq {Seq}) in attempt {Attempts} since {Since:u}, "
            + "and will be retried. Further failures are logged every 10 s."
    )]
    public static partial void FeedFailed(
        this ILogger log,
        Exception cause,
        string name,
        Guid @event,
        string room,
        long seq,
        int attempts,
        DateTimeOffset since
    );

    [LoggerMessage(
        2340,
        LogLevel.Information,
        "Feed handler {Name} skips event {Event} ({Room}, seq {Seq}) after {Attempts} attempts, "
            + "at an operator's request."
    )]
    public static partial void FeedSkipped(
        this ILogger log,
        string name,
        Guid @event,
        string room,
        long seq,
        int attempts
    );
}
