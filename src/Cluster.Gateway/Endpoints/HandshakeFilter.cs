using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>
/// Wraps the application's whole pipeline for WebSocket requests. A browser sends its access token as a WebSocket
/// subprotocol, so this filter moves the token to the <c>Authorization</c> header before authentication runs. If the
/// application rejects the request, the filter sends the reason in a WebSocket frame, because a page cannot read the
/// status code of a WebSocket request.
/// </summary>
internal sealed class HandshakeFilter : IStartupFilter
{
    /// <summary>The metadata that identifies the gateway's endpoint.</summary>
    public static readonly GatewayEndpoint Marker = new();

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            var explain = app.New().UseWebSockets().Use(_ => ExplainAsync).Build();
            app.Use(inner =>
                context =>
                {
                    if (context.Request.Headers.SecWebSocketVersion.Count == 0)
                        return inner(context);
                    AccessTokens.MoveToHeader(context.Request.Headers);
                    SocketUpgrade.Prepare(context.Features);
                    return ServeAsync(context, inner, explain);
                }
            );
            next(app);
        };

    /// <summary>Accepts the WebSocket only to send the reason for its rejection, and closes it.</summary>
    public static async Task RejectAsync(HttpContext context, string code, string reason)
    {
        using var socket = await context.WebSockets.AcceptWebSocketAsync(ProtocolOf(context)).ConfigureAwait(false);
        await ClusterGateway.RejectAsync(socket, code, reason).ConfigureAwait(false);
    }

    /// <summary>
    /// Returns the subprotocol to select; null if the client did not offer the gateway's subprotocol.
    /// </summary>
    public static string? ProtocolOf(HttpContext context) =>
        context.WebSockets.WebSocketRequestedProtocols.Contains(AccessTokens.Protocol) ? AccessTokens.Protocol : null;

    private static async Task ServeAsync(HttpContext context, RequestDelegate inner, RequestDelegate explain)
    {
        await inner(context).ConfigureAwait(false);
        if (
            context.Response is { HasStarted: false, StatusCode: 302 or 401 or 403 }
            && context.GetEndpoint()?.Metadata.GetMetadata<GatewayEndpoint>() is not null
        )
            await explain(context).ConfigureAwait(false);
    }

    /// <summary>
    /// Replaces the application's rejection (302, 401 or 403) with a <c>bye</c> frame that gives the reason. Clients
    /// that are not browsers keep the HTTP status, unless this node is not serving.
    /// </summary>
    private static Task ExplainAsync(HttpContext context)
    {
        if (!context.WebSockets.IsWebSocketRequest)
            return Task.CompletedTask;
        // A node that is not serving may have rejected a valid token because it could not check it. Report NotServing,
        // because a client that gets NoUser does not try another node.
        if (context.RequestServices.GetRequiredService<ClusterGateway>() is { AcceptsClients: false } gateway)
        {
            context.Response.Clear();
            return RejectAsync(context, "NotServing", gateway.NotServingMessage);
        }
        if (context.Request.Headers.Origin.Count == 0)
            return Task.CompletedTask;
        var reason =
            context.Response.StatusCode == StatusCodes.Status403Forbidden
                ? "This user may not connect here."
                : Credentials.DescribeRejection(context.Request);
        context.Response.Clear();
        return RejectAsync(context, "NoUser", reason);
    }

    internal sealed class GatewayEndpoint;
}
