using Akka.Actor;
using Akka.Cluster;

namespace ActorCluster.Membership;

/// <summary>
/// Disables Akka.Cluster's own downing. <see cref="MembershipAgent"/> downs the members that the membership table marks
/// as down.
/// </summary>
/// <remarks>Akka.NET creates it by the name in the actor system's configuration.</remarks>
internal sealed class DowningProvider : IDowningProvider
{
    public DowningProvider(ActorSystem system, Cluster cluster) => _ = (system, cluster);

    /// <summary>
    /// No margin is needed before a downed node's entities start elsewhere. <see cref="MemberDowner"/> has already
    /// given that node time to read that it is down. Even if it keeps running, the journal accepts only one writer's
    /// event for each sequence number.
    /// </summary>
    public TimeSpan DownRemovalMargin => TimeSpan.Zero;

    public Props DowningActorProps => null!; // Akka.NET starts no actor for null.
}
