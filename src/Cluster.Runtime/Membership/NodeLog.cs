using Microsoft.Extensions.Logging;

namespace ActorCluster.Membership;

/// <summary>The log lines of a node, with ids 1000 to 1099.</summary>
/// <remarks>Log filters may match the event names, so those never change.</remarks>
internal static partial class NodeLog
{
    [LoggerMessage(
        1001,
        LogLevel.Information,
        "Node {Name} starts on {Store}; other nodes reach it at {Address}",
        EventName = "Starts"
    )]
    public static partial void NodeStarting(this ILogger log, string name, string store, string address);

    [LoggerMessage(
        1002,
        LogLevel.Information,
        "Node {Name} has joined the cluster, with {Members}",
        EventName = "IsIn"
    )]
    public static partial void NodeJoined(this ILogger log, string name, string members);

    [LoggerMessage(
        1025,
        LogLevel.Information,
        "PostgreSQL has few free connections, so this node keeps {Held}, with {PoolSize} in each pool. The "
            + "application's pool grows beyond that only by its Maximum Pool Size, and only while connections are free. "
            + "A node opens more if {Ample} are free at its start"
    )]
    public static partial void ConnectionsReserved(this ILogger log, int held, int poolSize, int ample);

    [LoggerMessage(1003, LogLevel.Warning, "Startup is waiting: {Reason}", EventName = "Waits")]
    public static partial void StartWaiting(this ILogger log, string reason);

    [LoggerMessage(EventId = 1004, Message = "{Name} is down: {Reason}", EventName = "IsOut")]
    public static partial void NodeDown(this ILogger log, LogLevel level, string name, string reason);

    [LoggerMessage(1005, LogLevel.Warning, "The database is unavailable: {Reason}", EventName = "StoreAway")]
    public static partial void StoreUnavailable(this ILogger log, string reason);

    [LoggerMessage(
        1006,
        LogLevel.Information,
        "The database is available again, after {Seconds:0.0} s",
        EventName = "StoreBack"
    )]
    public static partial void StoreAvailableAgain(this ILogger log, double seconds);

    [LoggerMessage(1007, LogLevel.Warning, "This node incarnation is ending: {Reason}", EventName = "Ends")]
    public static partial void IncarnationEnding(this ILogger log, string reason);

    [LoggerMessage(1008, LogLevel.Critical, "{Reason}", EventName = "Refused")]
    public static partial void StartRejected(this ILogger log, string reason);

    [LoggerMessage(
        1009,
        LogLevel.Critical,
        "An internal loop of the node failed; the node stops",
        EventName = "Failed"
    )]
    public static partial void NodeLoopFailed(this ILogger log, Exception cause);

    [LoggerMessage(
        1012,
        LogLevel.Warning,
        "The witness {Witness} is unreachable, and does not count in a network partition: {Answer}",
        EventName = "WitnessMissed"
    )]
    public static partial void WitnessUnreachable(this ILogger log, string witness, string answer);

    [LoggerMessage(EventId = 1013, Message = "{Finding}", EventName = "Found")]
    public static partial void FindingReported(this ILogger log, LogLevel level, string finding);

    [LoggerMessage(
        1015,
        LogLevel.Warning,
        "{Key} is '{Here}' here, but '{Cluster}' in the cluster, which takes precedence. "
            + "To change the cluster's value, run: actorcluster settings set",
        EventName = "Differs"
    )]
    public static partial void SettingDiffers(this ILogger log, string key, string here, string cluster);

    [LoggerMessage(1016, LogLevel.Information, "The imported {Key} becomes {Became}: {Why}", EventName = "Imported")]
    public static partial void SettingImported(this ILogger log, string key, string became, string why);

    [LoggerMessage(
        1017,
        LogLevel.Error,
        "A background loop of the node has failed and is restarted",
        EventName = "DutyFailed"
    )]
    public static partial void BackgroundLoopFailed(this ILogger log, Exception cause);

    [LoggerMessage(
        1014,
        LogLevel.Information,
        "The diagnostics could not run this time: {Reason}",
        EventName = "NotExamined"
    )]
    public static partial void DiagnosticsSkipped(this ILogger log, string reason);

    [LoggerMessage(
        1018,
        LogLevel.Warning,
        "The member at {Address} has no row in this node's database and is downed. "
            + "Its Cluster:Store probably names a copy of the cluster's database",
        EventName = "Stranger"
    )]
    public static partial void UnregisteredMemberDowned(this ILogger log, string address);

    [LoggerMessage(
        1019,
        LogLevel.Warning,
        "Writes to the database are failing: {Reason}. Check its free disk space, and that it accepts writes"
    )]
    public static partial void WritesFail(this ILogger log, string reason);

    [LoggerMessage(1020, LogLevel.Information, "Writes to the database succeed again")]
    public static partial void WritesSucceed(this ILogger log);

    [LoggerMessage(
        1060,
        LogLevel.Warning,
        "The journal's sequence was behind its rows, as after a move by logical replication, "
            + "and was raised to {Position}. Check the database's other sequences too"
    )]
    public static partial void SequenceRaised(this ILogger log, long position);

    [LoggerMessage(
        1061,
        LogLevel.Warning,
        "This node's findings cannot be stored, so actorcluster check does not show them: {Reason}"
    )]
    public static partial void FindingsNotStored(this ILogger log, string reason);

    [LoggerMessage(1062, LogLevel.Warning, "The callback of WithStorePassword failed: {Reason}")]
    public static partial void PasswordCallbackFailed(this ILogger log, string reason);

    [LoggerMessage(
        1021,
        LogLevel.Warning,
        "The database may have lost commits, as after a fail-over. Rooms and clients reload their state",
        EventName = "WentBack"
    )]
    public static partial void CommitsPossiblyLost(this ILogger log);

    [LoggerMessage(1022, LogLevel.Warning, "{Warning}", EventName = "Doubtful")]
    public static partial void SettingWarning(this ILogger log, string warning);

    [LoggerMessage(
        1023,
        LogLevel.Information,
        "Retention has removed {Events} events from {Rooms} rooms",
        EventName = "Expired"
    )]
    public static partial void EventsExpired(this ILogger log, long events, int rooms);

    [LoggerMessage(
        1024,
        LogLevel.Information,
        "The database does not list this node as a member, but Akka.Cluster does. The node registers again"
    )]
    public static partial void RegistersAgain(this ILogger log);
}
