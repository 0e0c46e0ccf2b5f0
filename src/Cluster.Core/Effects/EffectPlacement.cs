using ActorCluster.Background;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Effects;

/// <summary>
/// Decides which node hands an effect over. The node that commits an effect tries at once. What is left after
/// <see cref="EffectTable.GraceMs"/> belongs to the oldest node that can reach the receiver, which sweeps the table.
/// Two nodes at once would only waste work.
/// </summary>
internal sealed class EffectPlacement
{
    private readonly NodeState _node;
    private readonly HashSet<string> _groups;
    private volatile Choice? _choice;

    /// <summary>Announces the receivers that this node can reach. Call it before the node joins.</summary>
    /// <param name="node">This node.</param>
    /// <param name="groups">The receivers, as <see cref="EffectAddress.GroupOf"/> names them.</param>
    public EffectPlacement(NodeState node, IEnumerable<string> groups)
    {
        _node = node;
        _groups = [.. groups, EffectAddress.Jobs];
        node.Capabilities.UnionWith(_groups.Select(CapabilityOf));
    }

    public IReadOnlySet<string> Groups => _groups;

    public bool Sweeps => Current.Groups.Count > 0;

    /// <summary>The name of a node of a release that would apply an effect without ending it; null for none.</summary>
    public string? OutdatedNode => Current.OutdatedNode;

    private Choice Current
    {
        get
        {
            var snapshot = _node.Snapshot;
            if (_choice is { } known && ReferenceEquals(known.Snapshot, snapshot))
                return known;
            return _choice = new(
                snapshot,
                [.. _groups.Where(group => _node.IsSelf(SweeperOf(group)))],
                _node.MemberWithout(EntityKindsFeature.Capability)
            );
        }
    }

    /// <summary>The sweeper of jobs also takes the effects that no node can deliver, in order to report them.</summary>
    public bool SweepsFor(string receiver)
    {
        var group = EffectAddress.GroupOf(receiver);
        return _groups.Contains(group)
            ? Current.Groups.Contains(group)
            : Current.Groups.Contains(EffectAddress.Jobs) && SweeperOf(group) is null;
    }

    public bool DeliversNow(WaitingEffect effect)
    {
        var isNew = effect.Attempts == 0 && (!effect.IsDue || effect.AwaitsJob);
        return (isNew && _groups.Contains(EffectAddress.GroupOf(effect.Receiver)))
            || (effect.IsDue && SweepsFor(effect.Receiver));
    }

    private static string CapabilityOf(string group) => $"{EntityKindsFeature.Capability}:{group}";

    private Incarnation? SweeperOf(string group) => TaskPlacement.OldestWith(_node, CapabilityOf(group));

    private sealed record Choice(MembershipSnapshot Snapshot, HashSet<string> Groups, string? OutdatedNode);
}
