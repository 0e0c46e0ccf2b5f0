using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>A hub filter that keeps a user online in presence while they have a connection to the hub.</summary>
internal sealed class PresenceFilter : IHubFilter
{
    /// <summary>
    /// The key of an item that marks a connection as counted, so that a filter that was added twice counts it once.
    /// </summary>
    private static readonly object s_countedKey = new();

    public async Task OnConnectedAsync(HubLifetimeContext context, Func<HubLifetimeContext, Task> next)
    {
        var host = context.ServiceProvider.GetService<IChatHost>()
            ?? throw new InvalidOperationException(
                "AddClusterPresence() needs the services of ActorCluster: call services.AddClusterGateway()."
            );
        // Run the hub first, because it may reject the connection.
        await next(context).ConfigureAwait(false);
        if (UserOf(context) is not { } user || !context.Context.Items.TryAdd(s_countedKey, user))
            return;
        host.Presence.Connected(user);
        context.Context.CreateEndedToken().UnsafeRegister(_ => host.Presence.Disconnected(user), null);
    }

    /// <summary>
    /// Returns the user id that the gateway would use for this sign-in, or else SignalR's user identifier; null if it
    /// is not a valid id.
    /// </summary>
    private static string? UserOf(HubLifetimeContext context)
    {
        var options = context.ServiceProvider.GetRequiredService<IOptions<ClusterGatewayOptions>>().Value;
        var user = (context.Context.GetHttpContext() is { } http ? Credentials.FromRequest(http, options).User : null)
            ?? context.Context.UserIdentifier;
        return user is not null && ChatNames.IsUser(user) ? user : null;
    }
}
