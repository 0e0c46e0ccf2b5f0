using System.Net;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>
/// The media server's log messages, with ids 1400 to 1449. None contains a session description, a secret or a token.
/// </summary>
/// <remarks>An explicit <c>EventName</c> is part of the structured log output, and must not change.</remarks>
internal static partial class JanusLog
{
    [LoggerMessage(1401, LogLevel.Information, "Janus is running as process {Process}", EventName = "Serves")]
    public static partial void Running(this ILogger log, int process);

    [LoggerMessage(
        1402,
        LogLevel.Warning,
        "Janus is unavailable, and {Rooms} rooms were lost with it: {Reason} Retrying in {Pause}",
        EventName = "Away"
    )]
    public static partial void Unavailable(this ILogger log, int rooms, string reason, TimeSpan pause);

    [LoggerMessage(1403, LogLevel.Warning, "Janus is not responding: {Reason}", EventName = "Silent")]
    public static partial void NotResponding(this ILogger log, string reason);

    [LoggerMessage(1404, LogLevel.Information, "Janus is responding again", EventName = "Answers")]
    public static partial void RespondingAgain(this ILogger log);

    [LoggerMessage(1405, LogLevel.Debug, "Janus sent {What}, which was ignored", EventName = "Nonsense")]
    public static partial void IgnoredMessage(this ILogger log, string what);

    [LoggerMessage(1406, LogLevel.Debug, "Janus: {Line}", EventName = "Says")]
    public static partial void ProcessOutput(this ILogger log, string line);

    [LoggerMessage(1407, LogLevel.Error, "The listener of media room {Room} failed and missed an event")]
    public static partial void ListenerFailed(this ILogger log, Exception cause, string room);

    [LoggerMessage(
        1408,
        LogLevel.Error,
        "The supervisor of Janus failed; this node cannot host media until it is restarted",
        EventName = "Failed"
    )]
    public static partial void SupervisorFailed(this ILogger log, Exception cause);

    [LoggerMessage(
        1409,
        LogLevel.Warning,
        "Media relays are off on this node until it can bind {Endpoint}: {Reason} Check Cluster:Media:RelayAddress"
    )]
    public static partial void NoRelays(this ILogger log, IPEndPoint endpoint, string reason);

    [LoggerMessage(
        1410,
        LogLevel.Information,
        "Restarting Janus, which has no rooms, to free the ports that it has kept open after media relays ended",
        EventName = "Renews"
    )]
    public static partial void RestartingToFreePorts(this ILogger log);
}
