using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;

namespace ActorCluster.SignalR;

/// <summary>
/// Delays a client's handshake until this node has joined the cluster. SignalR completes the handshake before it calls
/// the lifetime manager, so the client would otherwise consider itself connected and miss the messages sent in the
/// meantime. A hub with another lifetime manager does not wait.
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
    private readonly bool _bypassesBackplane = lifetimeManager is not ClusterHubLifetimeManager<THub>;

    public override Task OnConnectedAsync(ConnectionContext connection) =>
        _bypassesBackplane || backplane.Readiness.IsDecided
            ? base.OnConnectedAsync(connection)
            : ServeOnceJoinedAsync(connection);

    private async Task ServeOnceJoinedAsync(ConnectionContext connection)
    {
        await backplane.Readiness.WaitAsync(CancellationToken.None).ConfigureAwait(false);
        await base.OnConnectedAsync(connection).ConfigureAwait(false);
    }
}
