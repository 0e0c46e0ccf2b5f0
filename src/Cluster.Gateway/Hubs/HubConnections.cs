using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.Gateway;

/// <summary>Extension methods to observe and to cause the end of a hub connection.</summary>
internal static class HubConnections
{
    /// <summary>
    /// Returns a token that is cancelled when the connection ends. <c>ConnectionAborted</c> alone is not enough,
    /// because SignalR does not cancel it if a hub filter rejects the connection.
    /// </summary>
    public static CancellationToken CreateEndedToken(this HubCallerContext context) =>
        CancellationTokenSource
            .CreateLinkedTokenSource(
                context.ConnectionAborted,
                context.Features.Get<IConnectionLifetimeFeature>()?.ConnectionClosed ?? default
            )
            .Token;

    /// <summary>
    /// Closes the connection gracefully, so that the client reconnects automatically. A client does not reconnect after
    /// an abort or an exception.
    /// </summary>
    public static void CloseForReconnect(this HubCallerContext context)
    {
        if (context.Features.Get<IConnectionLifetimeNotificationFeature>() is { } lifetime)
            lifetime.RequestClose();
        else
            context.Abort();
    }

    /// <summary>
    /// Ends the transport without waiting for a client that does not read. The client sees a network failure, and so
    /// reconnects.
    /// </summary>
    public static void Break(this HubCallerContext context)
    {
        context.CloseForReconnect();
        context.Features.Get<IConnectionLifetimeFeature>()?.Abort();
    }
}
