using ActorCluster.Membership;

namespace ActorCluster.Background;

/// <summary>
/// Decides which nodes run a background task. Every node applies these rules to its own copy of the membership table.
/// In this class, "draining" also covers a node in front-end mode; see <see cref="Incarnation.FreeBy"/>.
/// </summary>
internal static class TaskPlacement
{
    /// <summary>
    /// The entry in <see cref="NodeState.Capabilities"/> by which a node announces that it skips draining members when
    /// it chooses a node for a task.
    /// </summary>
    public const string Capability = "actorcluster:tasks";

    /// <summary>
    /// Returns the first candidate that is not draining, or else the first; null if there are no candidates.
    /// </summary>
    /// <param name="candidates">The candidates, in order of preference.</param>
    /// <param name="allSkipDrainingMembers">
    /// Whether all nodes announce <see cref="Capability"/>. Release 0.3.0 and older always choose the first candidate,
    /// even if it is draining. While a node of such a release runs, newer nodes must choose the same way, so that all
    /// nodes agree on which one runs the task.
    /// </param>
    public static Incarnation? Choose(IReadOnlyList<Incarnation> candidates, bool allSkipDrainingMembers)
    {
        if (candidates is not [var first, ..])
            return null;
        return allSkipDrainingMembers ? candidates.FirstOrDefault(member => member.FreeBy is null) ?? first : first;
    }

    /// <inheritdoc cref="Choose" />
    public static Incarnation? ChooseAmong(NodeState node, IEnumerable<Incarnation> candidates)
    {
        List<Incarnation> all = [.. candidates];
        // A member with a FreeBy deadline is draining. If the first candidate is not draining, it is chosen either way,
        // so the members' capabilities need not be checked.
        var mayPassOverFirst = all is [{ FreeBy: not null }, ..] && node.MemberWithout(Capability) is null;
        return Choose(all, mayPassOverFirst);
    }

    /// <summary>
    /// Returns the oldest member that announces a capability (see <see cref="NodeState.Capabilities"/>), preferring
    /// members that are not draining; null if no member announces it.
    /// </summary>
    public static Incarnation? OldestWith(NodeState node, string capability) =>
        ChooseAmong(node, node.Snapshot.Members.Where(member => member.Has(capability)));

    public static bool IsSelf(this NodeState node, Incarnation? member) =>
        member is not null && member.Id == node.Membership?.Self.Id;

    /// <summary>
    /// Whether this node takes part in work that all nodes share. Only a draining node or a front end stays out of that
    /// work, and only while another member with the required roles takes part.
    /// </summary>
    /// <param name="node">This node.</param>
    /// <param name="roles">The Akka.Cluster roles that the work requires. Null entries are ignored.</param>
    public static bool TakesItsShare(NodeState node, IEnumerable<string?> roles)
    {
        // A participant here is a node that can read ActorCluster's messages, not a user in a conference.
        var members = node.Snapshot.Members.Where(node.IsParticipant).ToList();
        return members.Find(member => node.IsSelf(member))?.FreeBy is null
            || !members.Exists(member => member.FreeBy is null && roles.OfType<string>().All(member.Has));
    }
}
