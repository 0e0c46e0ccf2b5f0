using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Connections;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;

namespace ActorCluster.Gateway;

/// <summary>Rooms and presence for SignalR clients. Neither needs a backplane.</summary>
public static class ClusterHubEndpoint
{
    /// <summary>
    /// Maps the hub of docs/http-api.md. Each connection acts as the signed-in user, with the same permissions,
    /// policy, filters and rate limits as on a WebSocket, and is closed when the sign-in expires.
    /// </summary>
    /// <remarks>
    /// A connection counts against <c>Cluster:Limits:Connections</c>, and makes its user online. A request gets 401
    /// without a user, 403 from a foreign origin, and 503 from a node that is full or not ready. A client that is
    /// closed through <c>IClientSessions</c> does not reconnect by itself. ASP.NET Core logs a token in the query
    /// string at the level <c>Information</c> of <c>Microsoft.AspNetCore.Hosting</c>.
    /// </remarks>
    /// <param name="endpoints">The application.</param>
    /// <param name="pattern">The hub's path.</param>
    /// <param name="configure">Changes the transports and their options, as in <c>MapHub</c>.</param>
    /// <returns>The hub's routes, for <c>RequireAuthorization</c> or <c>RequireCors</c>.</returns>
    /// <exception cref="InvalidOperationException">
    /// <c>AddClusterGateway</c> or <c>AddSignalR</c> was not called.
    /// </exception>
    public static IEndpointConventionBuilder MapClusterHub(
        this IEndpointRouteBuilder endpoints,
        string pattern = "/hubs/rooms",
        Action<HttpConnectionDispatcherOptions>? configure = null
    )
    {
        var getGateway = ClusterEndpoints.ResolveLater<ClusterGateway>(endpoints);
        var hub = endpoints.MapHub<RoomHub>(pattern, options =>
        {
            options.CloseOnAuthenticationExpiration = true;
            configure?.Invoke(options);
        });
        hub.Add(endpoint =>
        {
            // A request with an id belongs to a connection that has already been negotiated.
            var serve = endpoint.RequestDelegate!;
            endpoint.RequestDelegate = context =>
                context.Request.Query.ContainsKey("id") ? serve(context) : AdmitAsync(context, getGateway(), serve);
        });
        return hub;
    }

    /// <summary>
    /// Adds a hub filter that keeps a signed-in user online in <c>IPresence</c> while they are connected to a hub. Call
    /// it as <c>AddSignalR(hubs => hubs.AddClusterPresence())</c>, or in <c>AddHubOptions</c> for one hub. It needs
    /// <c>AddClusterGateway</c> and <c>WithPresence</c>.
    /// </summary>
    public static void AddClusterPresence(this HubOptions options) => options.AddFilter(new PresenceFilter());

    /// <summary>
    /// Checks a new connection, and rejects it with an HTTP error if it must not be served. The hub repeats these
    /// checks, but by then it can only close the connection. That is not enough: a client backs off after an HTTP
    /// error, but counts a connection that opens and is closed immediately as a successful attempt.
    /// </summary>
    private static async Task AdmitAsync(HttpContext context, ClusterGateway gateway, RequestDelegate serve)
    {
        try
        {
            var user = (await UserCall.AdmitAsync(context, gateway).ConfigureAwait(false)).User!;
            // Only test that a connection slot is free. The hub takes the slot when the connection opens.
            if (gateway.TryEnterAs(user) is { } full)
                throw ApiProblem.Retryable("Full", full);
            gateway.LeaveAs(user);
        }
        catch (Exception cause) when (ApiProblem.From(cause) is { } problem)
        {
            await problem.WriteAsync(context.Response).ConfigureAwait(false);
            return;
        }
        await serve(context).ConfigureAwait(false);
    }
}
