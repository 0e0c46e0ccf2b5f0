using System.Collections.Immutable;
using ActorCluster.Common;

namespace ActorCluster.Controller;

/// <summary>Where a controller runs. The section <c>Cluster:Controllers:NAME</c> overrides these values.</summary>
public sealed class ControllerOptions
{
    /// <summary>
    /// Names of the nodes that may run it, the preferred one first, separated by commas; empty, the default: all, the oldest
    /// first.
    /// </summary>
    public string Hosts { get; set; } = "";

    /// <summary>Which of those nodes is preferred while several are up.</summary>
    public SingletonMode Mode { get; set; } = SingletonMode.Sticky;

    internal ImmutableArray<string> HostList => CommaList.Split(Hosts);
}
