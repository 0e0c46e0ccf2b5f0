using System.Collections.Immutable;
using ActorCluster.Common;

namespace ActorCluster.Controller;

/// <summary>Where a controller runs. The section <c>Cluster:Controllers:NAME</c> overrides these values.</summary>
public sealed class ControllerOptions
{
    /// <summary>
    /// The names of the nodes that may run the controller, separated by commas, the preferred one first. Empty, the
    /// default, allows all nodes. The preference then follows the nodes' modes, <see cref="FailoverOptions.Prefer"/>,
    /// and finally the nodes' age, the oldest first.
    /// </summary>
    public string Hosts { get; set; } = "";

    /// <summary>Which of those nodes is preferred while several are up.</summary>
    public SingletonMode Mode { get; set; } = SingletonMode.Sticky;

    internal ImmutableArray<string> HostList => CommaList.Split(Hosts);
}
