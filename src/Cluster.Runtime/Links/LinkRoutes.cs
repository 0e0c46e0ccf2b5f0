using System.Collections.Concurrent;
using ActorCluster.Membership;
using Akka.Actor;
using Akka.Actor.Setup;

namespace ActorCluster.Links;

/// <summary>
/// The route to each peer, and the other state that a node shares with its <see cref="LinkTransport"/>. Akka.Remote
/// creates the transport, so this is passed as a setup of the actor system. Thread-safe.
/// </summary>
/// <param name="secret">The cluster secret, which authenticates peers.</param>
/// <param name="incarnations">
/// Returns the rows of the membership table once this node has joined, and none before.
/// </param>
/// <param name="suspect">Called with the address of a member to which no connection can be made.</param>
internal sealed class LinkRoutes(
    ClusterSecret secret,
    Func<IEnumerable<Incarnation>> incarnations,
    Action<Address> suspect
) : Setup
{
    private readonly ConcurrentDictionary<string, Address> _intermediates = [];

    public ClusterSecret Secret => secret;

    /// <summary>
    /// The transport; null before the actor system runs, and if the application has configured another one.
    /// </summary>
    public LinkTransport? Transport { get; set; }

    /// <summary>
    /// Returns <c>host:port</c>. The protocol is left out, because each layer of Akka.Remote names it differently.
    /// </summary>
    public static string KeyOf(Address address) => $"{address.Host}:{address.Port}";

    /// <summary>
    /// Returns the member that listens at <c>host:port</c>; null if there is none, or this node has not joined.
    /// </summary>
    public Incarnation? MemberAt(string key) =>
        incarnations()
            .FirstOrDefault(row => row.State == IncarnationState.Up && KeyOf(Address.Parse(row.Address)) == key);

    public void ReportUnreachable(Incarnation member) => suspect(Address.Parse(member.Address));

    /// <summary>
    /// Returns the intermediate node through which a peer is dialled; null if it is dialled directly.
    /// </summary>
    public Address? IntermediateFor(Address peer) => _intermediates.GetValueOrDefault(KeyOf(peer));

    public void RouteThrough(Address peer, Address through) => _intermediates[KeyOf(peer)] = through;

    public void RouteDirectly(Address peer) => _intermediates.TryRemove(KeyOf(peer), out _);
}
