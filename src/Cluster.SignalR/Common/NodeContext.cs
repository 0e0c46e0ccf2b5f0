using Microsoft.Extensions.Logging;

namespace ActorCluster.SignalR;

/// <summary>The options, clock, logger and lock that all parts of one node's backplane share.</summary>
internal sealed record NodeContext(ClusterBackplaneOptions Options, TimeProvider Time, ILogger Log)
{
    /// <summary>
    /// The lock that guards the tables, links and pending calls. A message is added to all its queues under this lock,
    /// so all recipients see a sender's messages in the same order. No I/O and no application code may run under it.
    /// </summary>
    public Lock Gate { get; } = new();

    /// <summary>Monotonic time.</summary>
    public TimeSpan Now => Time.GetElapsedTime(0);

    /// <summary>
    /// Logs on the thread pool. Use it while holding <see cref="Gate"/>, because a logger may block or send to a hub.
    /// </summary>
    public void LogLater(Action<ILogger> write) => _ = Task.Run(() => write(Log));
}
