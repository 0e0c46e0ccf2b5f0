using ActorCluster.ChatRooms;
using ActorCluster.Presence;
using ActorCluster.Search;

namespace ActorCluster.Commands;

/// <summary>The cluster's rooms, presence and search: everything that requests and transports use.</summary>
internal interface IChatHost : IRoomHost
{
    IPresenceHost Presence { get; }

    IMessageSearch Search { get; }

    Bots Bots { get; }

    InboxOptions Inbox => new();

    IAnswerJobs? AnswerJobs => null;

    /// <summary>The services of higher layers that have requests of their own.</summary>
    IReadOnlyList<object> Extensions => [];

    /// <summary>
    /// Returns false if the rooms are overloaded. A client's request that would change state must then be rejected.
    /// </summary>
    bool TryAdmit() => true;
}
