using ActorCluster.Presence;
using ActorCluster.Rooms;

namespace ActorCluster.Commands;

/// <summary>Rooms and presence together: all that requests and transports need of the cluster.</summary>
internal interface IChatHost : IRoomHost, IPresenceHost;
