using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR;

/// <summary>
/// Holds a client's handshake back until this node has joined. SignalR answers the handshake before it asks the lifetime manager, so the
/// client would believe that it is connected, and miss all that is sent until then. A hub with another lifetime manager does not wait.
/// </summary>
internal sealed class JoinedConnectionHandler<THub>(
    Backplane backplane,
    HubLifetimeManager<THub> lifetimeManager,
    IHubProtocolResolver protocols,
    IOptions<HubOptions> allHubs,
    IOptions<HubOptions<THub>> thisHub,
    ILoggerFactory loggers,
    IUserIdProvider userIds,
    IServiceScopeFactory scopes
) : HubConnectionHandler<THub>(lifetimeManager, protocols, allHubs, thisHub, loggers, userIds, scopes)
    where THub : Hub
{
    private readonly bool _isLocal = lifetimeManager is not ClusterHubLifetimeManager<THub>;

    public override Task OnConnectedAsync(ConnectionContext connection) =>
        _isLocal || backplane.Readiness.IsDecided
            ? base.OnConnectedAsync(connection)
            : ServeOnceJoinedAsync(connection);

    private async Task ServeOnceJoinedAsync(ConnectionContext connection)
    {
        await backplane.Readiness.WaitAsync(CancellationToken.None).ConfigureAwait(false);
        await base.OnConnectedAsync(connection).ConfigureAwait(false);
    }
}
