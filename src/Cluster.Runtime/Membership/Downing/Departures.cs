using Akka.Actor;
using Akka.Cluster;
using Akka.Remote;

namespace ActorCluster.Membership;

/// <summary>Makes the actor system's members agree with the store: a member is downed exactly when its row says so, or when it has none.</summary>
/// <remarks>Not thread-safe.</remarks>
internal sealed class Departures(ActorSystem system, Cluster cluster)
{
    /// <summary>Whoever lives gets the time to read that he is out.</summary>
    private static readonly TimeSpan ReadsWithin = TimeSpan.FromSeconds(1.5);

    private readonly Dictionary<long, TimeSpan> _seenOutAt = [];
    private readonly HashSet<long> _gone = [];

    /// <summary>A process that is known to have ended need not be waited for.</summary>
    public void Ended(Life life) => _seenOutAt[life.Id] = TimeSpan.MinValue;

    /// <summary>Downs members whose time has come; true while some are still given theirs.</summary>
    public bool Act(Roster roster, TimeSpan now)
    {
        var waits = false;
        var members = cluster.State.Members.ToDictionary(m => m.UniqueAddress);
        foreach (var life in roster.Lives.Where(l => l.State == LifeState.Out))
        {
            // Never by address alone: a node that was killed comes back on the same port.
            if (!members.TryGetValue(new UniqueAddress(Address.Parse(life.Address), life.Uid), out var member) || member.UniqueAddress == cluster.SelfUniqueAddress)
            {
                _seenOutAt.Remove(life.Id);
                _gone.Remove(life.Id);
                continue;
            }
            // Whoever is down already has read his row, or somebody here has waited for it.
            if (member.Status != MemberStatus.Down && !HasReadIt(life, now))
            {
                waits = true;
                continue;
            }
            // Taken for gone at once, without waiting for its silence.
            if (_gone.Add(life.Id)) system.EventStream.Publish(new QuarantinedEvent(member.Address, member.UniqueAddress.Uid));
            if (member.Status != MemberStatus.Down) cluster.Down(member.Address);
        }
        return waits;
    }

    /// <summary>Downs members that have no row, and returns their addresses.</summary>
    /// <param name="members">As they were before the rows were read: a member registers before it joins.</param>
    /// <param name="roster">The rows.</param>
    public List<Address> DownStrangers(IEnumerable<Member> members, Roster roster)
    {
        var strangers = members
            .Where(m => m.Status is MemberStatus.Joining or MemberStatus.WeaklyUp or MemberStatus.Up && !roster.Lives.Any(l => l.Is(m.UniqueAddress)))
            .Where(m => cluster.State.Members.Any(now => now.UniqueAddress == m.UniqueAddress && now.Status != MemberStatus.Down))
            .Select(m => m.Address).ToList();
        strangers.ForEach(cluster.Down);
        return strangers;
    }

    private bool HasReadIt(Life life, TimeSpan now)
    {
        if (!_seenOutAt.TryGetValue(life.Id, out var since)) _seenOutAt[life.Id] = since = now;
        return since == TimeSpan.MinValue || now - since >= ReadsWithin;
    }
}
