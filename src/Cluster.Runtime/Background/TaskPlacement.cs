using ActorCluster.Membership;

namespace ActorCluster.Background;

/// <summary>
/// Decides which nodes run a background task. Every node applies these rules to its own copy of the membership table.
/// In this class, "draining" also covers a node in front-end mode; see <see cref="Incarnation.FreeBy"/>.
/// </summary>
internal static class TaskPlacement
{
    /// <summary>
    /// Returns the first candidate that is not draining, or else the first; null if there are no candidates.
    /// </summary>
    /// <param name="candidates">The candidates, in order of preference.</param>
    public static Incarnation? Choose(IEnumerable<Incarnation> candidates) =>
        candidates.OrderBy(member => member.FreeBy is not null).FirstOrDefault();

    /// <summary>
    /// Returns the oldest member that announces a capability (see <see cref="NodeState.Capabilities"/>), preferring
    /// members that are not draining; null if no member announces it.
    /// </summary>
    public static Incarnation? OldestWith(NodeState node, string capability) =>
        Choose(node.Snapshot.Members.Where(member => member.Has(capability)));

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
