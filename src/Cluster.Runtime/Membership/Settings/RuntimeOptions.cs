using System.Collections.Immutable;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Jobs;

namespace ActorCluster.Membership;

/// <summary>
/// The keys of the section <c>Cluster</c> that membership and controllers read. <c>ClusterOptions</c> documents them.
/// </summary>
internal sealed class RuntimeOptions
{
    public NodeOptions Node { get; set; } = new();

    public StoreOptions Store { get; set; } = new();

    public DowningOptions Downing { get; set; } = new();

    public FailoverOptions Failover { get; set; } = new();

    public JobOptions Jobs { get; set; } = new();

    public string Hosts { get; set; } = "";

    public Affinity Affinity { get; set; } = Affinity.List;

    public Dictionary<string, string> Descriptions { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    internal ImmutableArray<string> HostList => CommaList.Split(Hosts);

    public IEnumerable<string> Validate() =>
        [
            .. Node.Validate(),
            .. Store.Validate(),
            .. Failover.Validate(),
            .. Jobs.Validate(),
            .. from duplicate in HostList.CountBy(name => name)
            where duplicate.Value > 1
            select $"Cluster:Hosts is '{Hosts}', which has '{duplicate.Key}' {duplicate.Value} times; "
                + "name each node once.",
        ];
}
