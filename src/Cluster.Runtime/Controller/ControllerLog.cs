using Microsoft.Extensions.Logging;

namespace ActorCluster.Controller;

/// <summary>
/// The log lines of controllers, with ids 1100 to 1199. A term is one run of a controller on one node.
/// </summary>
/// <remarks>Log filters may match the event names, so those never change.</remarks>
internal static partial class ControllerLog
{
    [LoggerMessage(1101, LogLevel.Information, "Controller {Name} begins term {Token} here", EventName = "Begins")]
    public static partial void TermStarted(this ILogger log, string name, long token);

    [LoggerMessage(1102, LogLevel.Information, "Controller {Name} has ended term {Token} here", EventName = "Ended")]
    public static partial void TermEnded(this ILogger log, string name, long token);

    [LoggerMessage(
        1103,
        LogLevel.Warning,
        "Controller {Name} loses term {Token} and stops here: the term could not be renewed in the database, "
            + "or another node has taken the controller over",
        EventName = "Loses"
    )]
    public static partial void TermLost(this ILogger log, string name, long token);

    [LoggerMessage(
        1109,
        LogLevel.Warning,
        "Controller {Name} has outlived term {Token}: this node is overloaded, or a call to the database hangs"
    )]
    public static partial void TermOutlived(this ILogger log, string name, long token);

    [LoggerMessage(1104, LogLevel.Error, "Controller {Name} failed; it restarts in {Pause}", EventName = "Failed")]
    public static partial void ControllerFailed(this ILogger log, Exception cause, string name, TimeSpan pause);

    [LoggerMessage(
        1105,
        LogLevel.Warning,
        "Controller {Name} has stopped on its own; it restarts in {Pause}. "
            + "Work that has nothing to do should wait for its CancellationToken"
    )]
    public static partial void EndedByItself(this ILogger log, string name, TimeSpan pause);

    [LoggerMessage(
        1106,
        LogLevel.Warning,
        "Controller {Name} has not stopped {Seconds:0} s after it was asked to. "
            + "No other node starts it until it has stopped here",
        EventName = "DoesNotEnd"
    )]
    public static partial void ControllerNotStopping(this ILogger log, string name, double seconds);

    [LoggerMessage(
        1108,
        LogLevel.Warning,
        "Controller {Name} is not running on any node: its hosts are {Hosts}, and none of them is a member. "
            + "Start one, or correct Cluster:Controllers:{Name}:Hosts",
        EventName = "NobodyMay"
    )]
    public static partial void NoEligibleHost(this ILogger log, string name, string hosts);

    [LoggerMessage(
        1107,
        LogLevel.Error,
        "A check of the controllers failed and will be retried",
        EventName = "LookFailed"
    )]
    public static partial void PollFailed(this ILogger log, Exception cause);
}
