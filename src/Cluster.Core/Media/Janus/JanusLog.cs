using System.Net;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>Log lines of the media server, ids 1400 to 1449. None has a session description, a secret or a token.</summary>
internal static partial class JanusLog
{
    [LoggerMessage(1401, LogLevel.Information, "Janus serves, process {Process}")]
    public static partial void Serves(this ILogger log, int process);

    [LoggerMessage(
        1402,
        LogLevel.Warning,
        "Janus is unavailable, and {Rooms} rooms were lost with it: {Reason} Next try in {Pause}"
    )]
    public static partial void Away(this ILogger log, int rooms, string reason, TimeSpan pause);

    [LoggerMessage(1403, LogLevel.Warning, "Janus is silent: {Reason}")]
    public static partial void Silent(this ILogger log, string reason);

    [LoggerMessage(1404, LogLevel.Information, "Janus answers again")]
    public static partial void Answers(this ILogger log);

    [LoggerMessage(1405, LogLevel.Debug, "Janus sent {What}; passed over")]
    public static partial void Nonsense(this ILogger log, string what);

    [LoggerMessage(1406, LogLevel.Debug, "Janus: {Line}")]
    public static partial void Says(this ILogger log, string line);

    [LoggerMessage(1407, LogLevel.Error, "The listener of media room {Room} failed; it misses an event")]
    public static partial void ListenerFailed(this ILogger log, Exception cause, string room);

    [LoggerMessage(
        1408,
        LogLevel.Error,
        "The loop that keeps Janus failed; this node carries no media until it starts again"
    )]
    public static partial void Failed(this ILogger log, Exception cause);

    [LoggerMessage(
        1409,
        LogLevel.Warning,
        "This node has no relays until it can open {Endpoint}: {Reason} Check Cluster:Media:RelayAddress"
    )]
    public static partial void NoRelays(this ILogger log, IPEndPoint endpoint, string reason);

    [LoggerMessage(
        1410,
        LogLevel.Information,
        "Janus has no rooms and is restarted, because it keeps the ports of ended relays open"
    )]
    public static partial void Renews(this ILogger log);
}
