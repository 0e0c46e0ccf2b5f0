using Akka.Actor;

namespace ActorCluster.Controller;

/// <summary>
/// Where a singleton actor runs, and how its proxies buffer. <c>Cluster:Controllers:NAME</c> overrides the hosts and
/// the mode.
/// </summary>
public sealed class SingletonActorOptions
{
    /// <summary>
    /// The names of the nodes that may run the actor, separated by commas, the preferred one first. Empty, the default,
    /// allows all nodes.
    /// </summary>
    public string Hosts { get; set; } = "";

    /// <summary>Which host is chosen while several are up.</summary>
    public SingletonMode Mode { get; set; } = SingletonMode.Sticky;

    /// <summary>
    /// How many messages each node's proxy buffers while the actor is not running on any node, 0 to 100,000; 1,000 by
    /// default. Beyond that, the oldest messages go to dead letters.
    /// </summary>
    public int BufferSize { get; set; } = 1_000;

    /// <summary>
    /// The message that the actor receives in a graceful hand-over, after all other messages that were delivered to it.
    /// The actor must then stop. The default is <see cref="PoisonPill"/>. A node must keep renewing, in the database,
    /// its right to run the actor. If that fails, the actor is stopped without this message.
    /// </summary>
    public object TerminationMessage { get; set; } = PoisonPill.Instance;
}
