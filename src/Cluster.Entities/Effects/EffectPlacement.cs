using ActorCluster.Background;
using ActorCluster.Entities;
using ActorCluster.Membership;

namespace ActorCluster.Effects;

/// <summary>
/// Decides which node hands an effect over. The node that commits an effect tries at once. What is left after
/// <see cref="EffectTable.GraceMs"/> belongs to the oldest node that can reach the receiver, which sweeps the table.
/// Two nodes at once would only waste work.
/// </summary>
/// <remarks>
/// An outcome belongs to the nodes with the build that sent its effect, as long as one runs. During a rolling update,
/// the application's previous build may not know what to make of it.
/// </remarks>
internal sealed class EffectPlacement
{
    private readonly NodeState _node;
    private readonly HashSet<string> _groups;

    /// <summary>For each kind that handles outcomes, the group that stands for this build of it.</summary>
    private readonly Dictionary<string, string> _builds;
    private volatile Choice? _choice;

    /// <summary>Announces the receivers that this node can reach. Call it before the node joins.</summary>
    /// <param name="node">This node.</param>
    /// <param name="kinds">This node's kinds of entity.</param>
    /// <param name="hasRooms">Whether this node has chat rooms.</param>
    public EffectPlacement(NodeState node, IReadOnlyList<EntityKind> kinds, bool hasRooms)
    {
        _node = node;
        _builds = kinds
            .Where(kind => kind.OutcomeBuild is not null)
            .ToDictionary(kind => kind.Name, kind => $"{kind.Name}@{kind.OutcomeBuild}");
        _groups = [.. kinds.Select(kind => kind.Name), .. _builds.Values, EffectAddress.Jobs];
        if (hasRooms)
            _groups.Add(EffectAddress.Rooms);
        node.Capabilities.UnionWith(_groups.Select(CapabilityOf));
    }

    /// <summary>The receivers that this node can reach; see <see cref="EffectAddress.GroupOf"/>.</summary>
    public IReadOnlySet<string> Groups => _groups;

    public bool Sweeps => Current.Groups.Count > 0;

    private Choice Current
    {
        get
        {
            var snapshot = _node.Snapshot;
            if (_choice is { } known && ReferenceEquals(known.Snapshot, snapshot))
                return known;
            return _choice = new(snapshot, [.. _groups.Where(group => _node.IsSelf(SweeperOf(group)))]);
        }
    }

    /// <summary>Returns whether a receiver's leftover effects or outcomes may belong to this node.</summary>
    public bool SweepsFor(string receiver)
    {
        var group = EffectAddress.GroupOf(receiver);
        return IsSweeperOf(group) || (_builds.TryGetValue(group, out var build) && IsSweeperOf(build));
    }

    public bool DeliversNow(WaitingEffect effect)
    {
        var group = EffectAddress.GroupOf(effect.Receiver);
        if (
            effect.OutcomeBytes is not null
            && $"{group}@{effect.Body.OutcomeBuild}" is var build
            && (_groups.Contains(build) || SweeperOf(build) is not null)
        )
            group = build;
        var isNew = effect.Attempts == 0 && (!effect.IsDue || effect.AwaitsJob);
        return (isNew && _groups.Contains(group)) || (effect.IsDue && IsSweeperOf(group));
    }

    /// <summary>The sweeper of jobs also takes the effects that no node can deliver, in order to report them.</summary>
    private bool IsSweeperOf(string group) =>
        _groups.Contains(group)
            ? Current.Groups.Contains(group)
            : Current.Groups.Contains(EffectAddress.Jobs) && SweeperOf(group) is null;

    private static string CapabilityOf(string group) => $"actorcluster:effects:{group}";

    private Incarnation? SweeperOf(string group) => TaskPlacement.OldestWith(_node, CapabilityOf(group));

    private sealed record Choice(MembershipSnapshot Snapshot, HashSet<string> Groups);
}
