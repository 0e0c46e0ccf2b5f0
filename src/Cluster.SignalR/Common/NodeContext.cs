using Microsoft.Extensions.Logging;

namespace ActorCluster.SignalR;

/// <summary>What all parts of one node's backplane share.</summary>
internal sealed record NodeContext(ClusterBackplaneOptions Options, TimeProvider Time, ILogger Log)
{
    /// <summary>
    /// Guards the tables, links and pending calls. A message is put into all of its queues under it, which gives each sender one
    /// order. No IO and no code of the application runs under it.
    /// </summary>
    public Lock Gate { get; } = new();

    /// <summary>Monotonic time.</summary>
    public TimeSpan Now => Time.GetElapsedTime(0);

    /// <summary>For callers that hold the gate: a logger may block, or send to a hub.</summary>
    public void LogLater(Action<ILogger> write) => _ = Task.Run(() => write(Log));
}
