using ActorCluster.Common;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using ActorCluster.Jobs;
using ActorCluster.Settings;

namespace ActorCluster.Membership;

/// <summary>
/// The settings that all nodes share, and that operators can change while the nodes run. They never include a path, a
/// program or an address, so write access to the database does not allow running code.
/// </summary>
internal sealed class LiveOptions
{
    /// <summary>The number of shards of chat rooms. Nodes must agree on it for as long as a cluster runs.</summary>
    public const int RoomShards = 256;

    public Affinity Affinity { get; set; }

    public FailoverOptions Failover { get; set; } = new();

    public JobOptions Jobs { get; set; } = new();

    /// <summary>The modes of nodes, by node name. A node without an entry is a worker.</summary>
    public Dictionary<string, NodeMode> Modes { get; set; } = new(StringComparer.OrdinalIgnoreCase);

    /// <summary>The shards of rooms that an operator has pinned to a node: the node's name by shard id.</summary>
    public Dictionary<string, string> Pins { get; set; } = [];

    public IEnumerable<string> NodeNames => [.. Modes.Keys, .. Pins.Values, .. CommaList.Split(Failover.Prefer)];

    /// <summary>Returns the values of these settings in a node's own configuration.</summary>
    public static LiveOptions FromConfiguration(RuntimeOptions options)
    {
        var own = new LiveOptions
        {
            Affinity = options.Affinity,
            Failover = options.Failover,
            Jobs = options.Jobs,
        };
        if (options.Node.Mode != NodeMode.Worker)
            own.Modes[options.Node.Name] = options.Node.Mode;
        return own;
    }

    /// <summary>Returns the key of the setting that holds a node's <see cref="NodeMode"/>.</summary>
    public static string ModeKey(string node) => $"Cluster:{nameof(Modes)}:{node}";

    public static string PinKey(string shard) => $"Cluster:{nameof(Pins)}:{shard}";

    public IEnumerable<string> Validate() =>
        [
            .. Failover.Validate(),
            .. Jobs.Validate(),
            .. Modes
                .Keys.Concat(Pins.Values)
                .Where(node => !PlainName.IsValid(node))
                .Select(node => $"'{node}' is not a valid node name; {PlainName.FixHint}."),
            .. Pins
                .Keys.Except(Enumerable.Range(0, RoomShards).Select(shard => $"{shard}"))
                .Select(shard => $"{PinKey(shard)} does not name a shard; give 0 to {RoomShards - 1}."),
        ];
}
