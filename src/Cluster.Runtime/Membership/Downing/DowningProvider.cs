using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>Tells Akka.Cluster that nothing of its own decides: <see cref="MembershipAgent"/> downs whom the store says is out.</summary>
/// <remarks>Named in the actor system's configuration, which makes it.</remarks>
internal sealed class DowningProvider : IDowningProvider
{
    public DowningProvider(ActorSystem system, Cluster cluster) => _ = (system, cluster);

    /// <summary>None: whoever is downed has read in the store that he is out, and the journal takes one history only.</summary>
    public TimeSpan DownRemovalMargin => TimeSpan.Zero;

    public Props DowningActorProps => null!; // Akka's word for none.
}
