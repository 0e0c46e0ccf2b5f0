using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>Rooms and presence together: all that requests and transports need of the cluster.</summary>
internal interface IChatHost : IRoomHost, IPresenceHost
{
    IMessageSearch Search { get; }
}
