using ActorCluster.Chat;
using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Settings;

namespace ActorCluster.Membership;

/// <summary>The settings that all nodes share, and that change while they run. Never a path, a program or an address: whoever writes the store runs nothing by that.</summary>
internal sealed class LiveOptions
{
    public Affinity Affinity { get; set; }

    public FailoverOptions Failover { get; set; } = new();

    public JobOptions Jobs { get; set; } = new();

    /// <summary>By the node's name.</summary>
    public Dictionary<string, NodeMode> Modes { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>Shards of rooms that an operator has moved, and to which node.</summary>
    public Dictionary<string, string> Pins { get; set; } = [];

    public IEnumerable<string> NodeNames => [.. Modes.Keys, .. Pins.Values, .. ClusterOptions.Split(Failover.Prefer)];

    /// <summary>What a node's configuration says of them.</summary>
    public static LiveOptions Of(ClusterOptions options)
    {
        var own = new LiveOptions { Affinity = options.Affinity, Failover = options.Failover, Jobs = options.Jobs };
        if (options.Node.Mode != NodeMode.Worker) own.Modes[options.Node.Name] = options.Node.Mode;
        return own;
    }

    public static string ModeKey(string node) => $"Cluster:{nameof(Modes)}:{node}";

    public static string PinKey(string shard) => $"Cluster:{nameof(Pins)}:{shard}";

    public IEnumerable<string> Faults() =>
    [
        .. Failover.Faults(), .. Jobs.Faults(),
        .. Modes.Keys.Concat(Pins.Values).Where(node => !PlainName.Is(node)).Select(node => $"'{node}' is no name of a node; {PlainName.Mend}."),
        .. Pins.Keys.Except(Enumerable.Range(0, ChatRoomRegion.Shards).Select(shard => $"{shard}"))
            .Select(shard => $"{PinKey(shard)} names no shard; give 0 to {ChatRoomRegion.Shards - 1}."),
    ];
}
