using System.Collections.Concurrent;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorCluster.Links;

/// <summary>What a node and its transport, which Akka.Remote makes, know of each other. Thread-safe.</summary>
/// <param name="secret">Who shows it is let in.</param>
/// <param name="fellows">The rows, while this node is in; else none.</param>
/// <param name="suspect">Told of a member to which no connection can be made.</param>
internal sealed class LinkWays(ClusterSecret secret, Func<IEnumerable<Incarnation>> fellows, Action<Address> suspect)
    : Setup
{
    private readonly ConcurrentDictionary<string, Address> _through = [];

    public ClusterSecret Secret => secret;

    /// <summary>Null before the actor system runs, and where the program has set another.</summary>
    public LinkTransport? Transport { get; set; }

    /// <summary>Without the protocol, which each layer spells differently.</summary>
    public static string KeyOf(Address address) => $"{address.Host}:{address.Port}";

    /// <summary>Null where no member listens there, or this node is none.</summary>
    public Incarnation? MemberAt(string key) =>
        fellows().FirstOrDefault(row => row.State == IncarnationState.Up && KeyOf(Address.Parse(row.Address)) == key);

    public void Missed(Incarnation member) => suspect(Address.Parse(member.Address));

    /// <summary>Through whom a node is dialled; null for directly.</summary>
    public Address? To(Address peer) => _through.GetValueOrDefault(KeyOf(peer));

    public void Lead(Address peer, Address through) => _through[KeyOf(peer)] = through;

    public void Straighten(Address peer) => _through.TryRemove(KeyOf(peer), out _);
}
