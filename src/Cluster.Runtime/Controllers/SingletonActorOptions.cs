using Akka.Actor;

namespace ActorCluster.Controller;

/// <summary>
/// Where a singleton actor runs, and how its proxies buffer. <c>Cluster:Controllers:NAME</c> overrides the hosts and
/// the mode.
/// </summary>
public sealed class SingletonActorOptions
{
    /// <summary>
    /// The names of the nodes that may run it, separated by commas, the preferred one first. Empty, the default, allows
    /// all.
    /// </summary>
    public string Hosts { get; set; } = "";

    /// <summary>Which host is chosen while several are up.</summary>
    public SingletonMode Mode { get; set; } = SingletonMode.Sticky;

    /// <summary>
    /// How many messages each node's proxy holds while the actor runs nowhere, 0 to 100,000; 1,000 by default. Beyond
    /// that the oldest go to dead letters.
    /// </summary>
    public int BufferSize { get; set; } = 1_000;

    /// <summary>
    /// Sent to the actor in a graceful hand-over, after all messages that were delivered to it; it must then stop. The
    /// default is <see cref="PoisonPill"/>. An actor whose term could not be renewed is stopped without it.
    /// </summary>
    public object TerminationMessage { get; set; } = PoisonPill.Instance;
}
