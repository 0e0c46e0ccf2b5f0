using System.Collections.Immutable;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using ActorCluster.Settings;

namespace ActorCluster.Admin;

/// <inheritdoc cref="IGatewayNode" />
internal sealed class GatewayNode(NodeState node, ClusterOptions options, AdminFeature admin, NodeReport report)
    : IGatewayNode
{
    public string Name => node.Name;

    public ImmutableArray<string> HostOrder { get; } = options.HostList;

    public ImmutableArray<string> Origins { get; } = options.OriginList;

    public ImmutableArray<string> PageUrls =>
        [
            .. node
                .Snapshot.Incarnations.Select(row => row.Url.Length > 0 ? row.Url : row.ListenUrl())
                .Where(url => url.Length > 0)
                .Distinct(StringComparer.Ordinal),
        ];

    public ImmutableArray<string> Secrets => admin.Secrets;

    public int ConnectionsMax => options.Limits.Connections;

    public int UserConnections => options.Limits.UserConnections;

    public int UserOpenMessages => options.Limits.UserOpenMessages;

    public long BufferedBytesMax => (long)options.Limits.BufferedMegabytes << 20;

    public int UserMessages => options.Limits.UserMessages;

    public int RoomMessages => options.Limits.RoomMessages;

    public Affinity Affinity => node.Snapshot.Live.Options.Affinity;

    public bool IsBackEnd => node.Snapshot.Live.Options.Modes.GetValueOrDefault(Name) == NodeMode.BackEnd;

    public bool IsStranded => node.Membership?.IsStranded == true;

    public NodeReadiness Readiness => report.Readiness;

    public NodeReadiness Health => report.Health;

    public bool IsDraining => report.IsDraining;

    public ClusterStatus Status() => report.Status();
}
