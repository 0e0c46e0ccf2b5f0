using ActorCluster.Placement;

namespace ActorCluster.Conferences;

/// <summary>The services with which a <see cref="ConferenceActor"/> finds a media server for its conference.</summary>
/// <param name="Places">Places conferences on media servers.</param>
/// <param name="IsThere">
/// Returns whether a node incarnation is still a cluster member, as far as this node knows.
/// </param>
internal sealed record ConferenceMedia(IMediaRooms Places, Func<long, bool> IsThere);
