using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.Gateway;

/// <summary>The end of a hub connection.</summary>
internal static class HubConnections
{
    /// <summary>SignalR does not cancel <c>ConnectionAborted</c> if a hub filter turns the connection away.</summary>
    public static CancellationToken Ended(this HubCallerContext context) =>
        CancellationTokenSource
            .CreateLinkedTokenSource(
                context.ConnectionAborted,
                context.Features.Get<IConnectionLifetimeFeature>()?.ConnectionClosed ?? default
            )
            .Token;

    /// <summary>Unlike an abort or an exception, this lets the client reconnect by itself.</summary>
    public static void SendAway(this HubCallerContext context)
    {
        if (context.Features.Get<IConnectionLifetimeNotificationFeature>() is { } lifetime)
            lifetime.RequestClose();
        else
            context.Abort();
    }
}
