using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>The cluster's rooms, presence and search: everything that requests and transports use.</summary>
internal interface IChatHost : IRoomHost
{
    IPresenceHost Presence { get; }

    IMessageSearch Search { get; }

    /// <summary>Returns false if the rooms are overloaded, in which case a client's change must be rejected.</summary>
    bool TryAdmit() => true;
}
