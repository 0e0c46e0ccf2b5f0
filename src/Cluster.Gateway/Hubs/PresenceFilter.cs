using ActorCluster.Commands;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>Counts a hub connection as a connection of its user.</summary>
internal sealed class PresenceFilter : IHubFilter
{
    private static readonly object s_counted = new();

    public async Task OnConnectedAsync(HubLifetimeContext context, Func<HubLifetimeContext, Task> next)
    {
        var host = context.ServiceProvider.GetService<IChatHost>()
            ?? throw new InvalidOperationException(
                "AddClusterPresence() needs the services of ActorCluster: call services.AddClusterGateway()."
            );
        // First, because a hub may turn the connection away.
        await next(context).ConfigureAwait(false);
        if (UserOf(context) is not { } user || !context.Context.Items.TryAdd(s_counted, user))
            return;
        host.Presence.Connected(user);
        context.Context.Ended().UnsafeRegister(_ => host.Presence.Disconnected(user), null);
    }

    /// <summary>The id that the gateway gives the same sign-in, or else SignalR's.</summary>
    private static string? UserOf(HubLifetimeContext context)
    {
        var options = context.ServiceProvider.GetRequiredService<IOptions<ClusterGatewayOptions>>().Value;
        var user = (context.Context.GetHttpContext() is { } http ? Credentials.Of(http, options).User : null)
            ?? context.Context.UserIdentifier;
        return user is not null && ChatNames.IsUser(user) ? user : null;
    }
}
