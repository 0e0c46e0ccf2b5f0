using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>The services with which a <see cref="ConferenceActor"/> finds a media server for its conference.</summary>
/// <param name="Placement">Places conferences on media servers.</param>
/// <param name="IsMember">
/// Returns whether a node incarnation is still a cluster member, as far as this node knows.
/// </param>
internal sealed record ConferenceMedia(IMediaRooms Placement, Func<long, bool> IsMember);
