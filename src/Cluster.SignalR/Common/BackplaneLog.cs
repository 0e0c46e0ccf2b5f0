using Microsoft.Extensions.Logging;

namespace ActorCluster.SignalR;

/// <summary>The log messages of the SignalR backplane.</summary>
internal static partial class BackplaneLog
{
    [LoggerMessage(4001, LogLevel.Information, "The SignalR backplane is ready, with {Count} other nodes.")]
    public static partial void Ready(this ILogger log, int count);

    [LoggerMessage(4002, LogLevel.Information, "Node {Node} was removed, with its {Count} SignalR connections.")]
    public static partial void NodeRemoved(this ILogger log, string node, int count);

    [LoggerMessage(
        4003,
        LogLevel.Warning,
        "Node {Node} does not answer, and its backlog has exceeded MaxNodeBacklogBytes. "
            + "Messages to its clients are dropped. "
            + "When that node is reachable again, it will close its clients' connections, so that they reconnect."
    )]
    public static partial void BacklogDropped(this ILogger log, string node);

    [LoggerMessage(
        4004,
        LogLevel.Warning,
        "Messages from node {Node} were lost. All {Count} SignalR connections of this node are closed, "
            + "so that their clients reconnect."
    )]
    public static partial void MessagesMissed(this ILogger log, Exception? cause, string node, int count);

    [LoggerMessage(
        4005,
        LogLevel.Information,
        "Connection {Connection} is closed: its backlog has exceeded MaxClientBacklogBytes."
    )]
    public static partial void SlowClient(this ILogger log, string connection);

    [LoggerMessage(
        4006,
        LogLevel.Warning,
        "Connection {Connection} is closed: the node that sent it a message lacks its hub protocol '{Protocol}'. "
            + "Add the same protocols on all nodes."
    )]
    public static partial void ProtocolMissing(this ILogger log, string connection, string protocol);
}
