using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>
/// Makes Akka.Cluster agree with the membership table: a member is downed exactly when its row says so, or when it has
/// none.
/// </summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class MemberDowner(ActorSystem system, Cluster cluster)
{
    /// <summary>
    /// The time between seeing a row marked as down and downing its member in Akka.Cluster. It lets a node that is
    /// still running read its row and stop, before its entities start elsewhere.
    /// </summary>
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(1.5);

    private readonly Dictionary<long, TimeSpan> _seenDownAt = [];
    private readonly HashSet<long> _quarantined = [];

    /// <summary>Skips the grace period of a node that cannot read its status, such as a crashed one.</summary>
    public void SkipGracePeriod(Incarnation incarnation) => _seenDownAt[incarnation.Id] = TimeSpan.MinValue;

    /// <summary>
    /// Downs the members that the table marks as down. Returns true while some are still in their grace period.
    /// </summary>
    public bool DownMarked(MembershipSnapshot snapshot, TimeSpan now)
    {
        var isAnyInGracePeriod = false;
        var members = cluster.State.Members.ToDictionary(m => m.UniqueAddress);
        foreach (var incarnation in snapshot.Incarnations.Where(row => row.State == IncarnationState.Down))
        {
            // Never match by address alone: a killed node comes back on the same port.
            var address = new UniqueAddress(Address.Parse(incarnation.Address), incarnation.Uid);
            if (!members.TryGetValue(address, out var member) || member.UniqueAddress == cluster.SelfUniqueAddress)
            {
                _seenDownAt.Remove(incarnation.Id);
                _quarantined.Remove(incarnation.Id);
                continue;
            }
            // A member that is already down in Akka.Cluster needs no grace period: either it has read its row and
            // downed itself, or another node has downed it after the grace period.
            if (member.Status != MemberStatus.Down && !IsGracePeriodOver(incarnation, now))
            {
                isAnyInGracePeriod = true;
                continue;
            }
            // The quarantine event makes Akka.NET treat the member as terminated at once, without waiting for the
            // failure detector.
            if (_quarantined.Add(incarnation.Id))
                system.EventStream.Publish(new QuarantinedEvent(member.Address, member.UniqueAddress.Uid));
            if (member.Status != MemberStatus.Down)
                cluster.Down(member.Address);
        }
        return isAnyInGracePeriod;
    }

    /// <summary>Downs members that have no row, and returns their addresses.</summary>
    /// <param name="members">
    /// The members of Akka.Cluster as of before the table was read. A node writes its row before it joins, so each of
    /// these members must have a row in the snapshot, while a later member might not.
    /// </param>
    /// <param name="snapshot">The membership table.</param>
    public List<Address> DownUnregistered(IEnumerable<Member> members, MembershipSnapshot snapshot)
    {
        var unregistered = members
            .Where(m =>
                m.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up
                && !snapshot.Incarnations.Any(row => row.Is(m.UniqueAddress))
            )
            .Where(m =>
                cluster.State.Members.Any(current =>
                    current.UniqueAddress == m.UniqueAddress && current.Status != MemberStatus.Down
                )
            )
            .Select(m => m.Address)
            .ToList();
        unregistered.ForEach(cluster.Down);
        return unregistered;
    }

    private bool IsGracePeriodOver(Incarnation incarnation, TimeSpan now)
    {
        if (!_seenDownAt.TryGetValue(incarnation.Id, out var since))
            _seenDownAt[incarnation.Id] = since = now;
        return since == TimeSpan.MinValue || now - since >= GracePeriod;
    }
}
