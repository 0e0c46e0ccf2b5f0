using ActorCluster.Membership;
using ActorCluster.Sharding;

namespace ActorCluster.Entities;

/// <summary>Finds the members that disagree with this node on who hosts a kind of entity.</summary>
/// <param name="kind">The kind's name.</param>
/// <param name="role">The role of its hosts, according to this node.</param>
internal sealed class KindHosts(string kind, string role)
{
    public const string Prefix = "actorcluster:hosts:";

    private readonly string _prefix = $"{Prefix}{kind}:";

    /// <summary>The entry by which a host announces its role for the kind.</summary>
    public string Capability => _prefix + role;

    public static string OwnRoleOf(string kind) => $"{RegionPlan.Prefix}entity-{kind}";

    /// <summary>
    /// Returns why this node must not host the kind; null if it may. Each role has its own shard coordinator, so
    /// entities would run twice.
    /// </summary>
    public string? FindConflict(IEnumerable<Incarnation> members) =>
        members.FirstOrDefault(member => member.Roles.Split(',').Any(NamesAnotherRole)) is { } other
            ? $"WithEntities: node {other.Name} hosts the kind '{kind}' with another Role. "
                + "Use the same, or stop all nodes that host the kind before you change it."
            : null;

    public string? FindMissing(IEnumerable<Incarnation> members) =>
        members.FirstOrDefault(member => member.Has(role) && !member.Has(Capability)) is { } other
            ? $"Node {other.Name} has the role '{role}', but lacks the kind '{kind}', so calls to that kind may fail. "
                + "Update that node, or give the kind a role of its own."
            : null;

    private bool NamesAnotherRole(string entry) =>
        entry.StartsWith(_prefix, StringComparison.Ordinal)
            ? entry != Capability
            : entry == OwnRoleOf(kind) && entry != role;
}
