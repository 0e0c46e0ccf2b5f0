using ActorCluster.Presence;
using ActorCluster.Rooms;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>Rooms and presence together: all that requests and transports need of the cluster.</summary>
internal interface IChatHost : IRoomHost
{
    IPresenceHost Presence { get; }

    IMessageSearch Search { get; }

    /// <summary>False if rooms cannot keep up, so that a client's change is to be rejected.</summary>
    bool TryAdmit() => true;
}
