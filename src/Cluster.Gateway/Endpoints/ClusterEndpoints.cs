using System.Diagnostics;
using ActorCluster.Admin;
using ActorCluster.Commands;
using ActorCluster.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.SignalR;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Options;

namespace ActorCluster.Gateway;

/// <summary>The gateway, health and status endpoints of a node.</summary>
public static class ClusterEndpoints
{
    /// <summary>Adds the gateway's services.</summary>
    public static IServiceCollection AddClusterGateway(this IServiceCollection services)
    {
        services.AddClusterServices();
        services.TryAddSingleton<ClusterGateway>();
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IStartupFilter, HandshakeFilter>());
        services.TryAddSingleton<ApiLimits>();
        services.TryAddSingleton<HubCommands>();
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IConfigureOptions<HubOptions<RoomHub>>, RoomHubOptions>()
        );
        services.TryAddSingleton<IChatFront>(provider => provider.GetRequiredService<ClusterGateway>());
        return services;
    }

    /// <summary>Adds the gateway's services, and says which claims are the user's id and display name.</summary>
    public static IServiceCollection AddClusterGateway(
        this IServiceCollection services,
        Action<ClusterGatewayOptions> configure
    ) => services.AddClusterGateway().Configure(configure);

    /// <summary>
    /// Maps the WebSocket endpoint of docs/client-protocol.md, and below it the addresses of files and guests. The user is
    /// <c>HttpContext.User</c>, as <see cref="ClusterGatewayOptions"/> reads it.
    /// </summary>
    /// <remarks>
    /// A connection is closed when its cookie or token expires, or by <see cref="Sessions.IClientSessions"/>.
    /// A request that is no WebSocket gets 400, one beyond
    /// <c>Cluster:Limits:Connections</c> 503; each with one line that says why. Web pages, which cannot read that, are told by a
    /// last frame; so are those of a foreign origin, since a browser sends the user's cookies along with them.
    /// </remarks>
    public static IEndpointConventionBuilder MapClusterGateway(this IEndpointRouteBuilder endpoints, string pattern)
    {
        var gatewayOf = LaterOf<ClusterGateway>(endpoints);
        // Their addresses say who may use them: what an application asks of its users would keep out pages that another node served.
        string[] methods = [HttpMethods.Get, HttpMethods.Head, HttpMethods.Post, HttpMethods.Options];
        endpoints
            .MapMethods($"{pattern.TrimEnd('/')}/files/{{token}}", methods, context =>
                gatewayOf().Files is { } files
                    ? files.ServeAsync(context, (string)context.Request.RouteValues["token"]!)
                    : RefuseAsync(context, StatusCodes.Status404NotFound, "This server keeps no files.")
            )
            .AllowAnonymous();
        MapSocket($"{pattern.TrimEnd('/')}/guest", isForGuests: true).AllowAnonymous().WithOrder(1); // A route of the application's own comes first.
        return MapSocket(pattern, isForGuests: false).WithMetadata(HandshakeFilter.Marker);

        // Over HTTPS browsers speak HTTP/2, and there a WebSocket begins with CONNECT.
        IEndpointConventionBuilder MapSocket(string path, bool isForGuests) =>
            endpoints.MapMethods(
                path,
                [HttpMethods.Get, HttpMethods.Connect],
                endpoints
                    .CreateApplicationBuilder()
                    .UseWebSockets()
                    .Use(_ => context => AcceptAsync(gatewayOf(), context, isForGuests))
                    .Build()
            );
    }

    /// <summary>
    /// Maps <c>/health/live</c> (200 while the process answers) and <c>/health/ready</c> (200 while clients may be sent here;
    /// else 503 with the reason).
    /// </summary>
    /// <remarks>
    /// For balancers also <c>/CAMServer/healthcheck</c>: <c>{"status":200}</c> while the node is ready, does not drain and is no
    /// back end. A route of that name of the program's own comes first.
    /// </remarks>
    public static void MapClusterHealth(this IEndpointRouteBuilder endpoints)
    {
        var nodeOf = LaterOf<IGatewayNode>(endpoints);
        var routes = endpoints.MapGroup("").ExcludeFromDescription();
        routes.MapGet("/health/live", () =>
            Results.Json(new HealthReport(200, "live"), StatusJson.Default.HealthReport)
        );
        routes.MapGet("/health/ready", () =>
        {
            var (isReady, reason) = nodeOf().Readiness;
            var status = isReady ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
            return Results.Json(new HealthReport(status, reason), StatusJson.Default.HealthReport, statusCode: status);
        });
        routes
            .MapMethods("/CAMServer/healthcheck", [HttpMethods.Get, HttpMethods.Head], () => (
                    nodeOf().Readiness is (false, var reason) ? reason
                    : nodeOf().IsDraining ? "the node drains"
                    : nodeOf().IsBackEnd ? "the node is a back end"
                    : null
                )
                    is { } why
                    ? Results.Json(
                        new HealthReport(503, why),
                        StatusJson.Default.HealthReport,
                        statusCode: StatusCodes.Status503ServiceUnavailable
                    )
                    : Results.Text("""{"status":200}""", "application/json"))
            .WithOrder(1);
    }

    /// <summary>
    /// Maps <c>GET /cluster/status</c>, which returns members, modes, shards, the latest decisions, why a join is blocked, and
    /// why the last incarnation ended.
    /// </summary>
    public static IEndpointConventionBuilder MapClusterStatus(this IEndpointRouteBuilder endpoints)
    {
        var nodeOf = LaterOf<IGatewayNode>(endpoints);
        return endpoints
            .MapGet("/cluster/status", () => Results.Json(nodeOf().Status(), StatusJson.Default.ClusterStatus))
            .ExcludeFromDescription();
    }

    /// <summary>A service that is made when the first request needs it: routes are mapped before the node starts.</summary>
    internal static Func<T> LaterOf<T>(IEndpointRouteBuilder endpoints)
        where T : notnull
    {
        var services = endpoints.ServiceProvider;
        if (services.GetService<IServiceProviderIsService>()?.IsService(typeof(T)) == false)
            throw new InvalidOperationException(
                "These routes need the gateway's services: call services.AddClusterGateway() before the application is built."
            );
        return services.GetRequiredService<T>;
    }

    private static Task AcceptAsync(ClusterGateway gateway, HttpContext context, bool isForGuests)
    {
        var origin = context.Request.Headers.Origin.ToString();
        if (!context.WebSockets.IsWebSocketRequest)
            return RefuseAsync(
                context,
                StatusCodes.Status400BadRequest,
                "This is a WebSocket endpoint; see docs/client-protocol.md."
            );
        if (!gateway.MayConnectFrom(origin, context.Request.Host.Value ?? ""))
        {
            var foreign =
                $"Pages of {origin} may not connect here; serve them from a node, or add their origin to Cluster:Origins.";
            return HandshakeFilter.SayByeAsync(context, "ForeignOrigin", foreign);
        }
        if (gateway.TryEnter())
            return ServeAsync(gateway, context, isForGuests);
        return origin.Length > 0
            ? HandshakeFilter.SayByeAsync(context, "Full", gateway.Full)
            : RefuseAsync(context, StatusCodes.Status503ServiceUnavailable, gateway.Full);
    }

    private static async Task ServeAsync(ClusterGateway gateway, HttpContext context, bool isForGuests)
    {
        try
        {
            using var socket = await context
                .WebSockets.AcceptWebSocketAsync(
                    new WebSocketAcceptContext
                    {
                        SubProtocol = HandshakeFilter.ProtocolOf(context),
                        KeepAliveInterval = GatewayLimits.PingEvery,
                        KeepAliveTimeout = GatewayLimits.SilenceAfterPing,
                    }
                )
                .ConfigureAwait(false);
            Activity.Current = null; // Else all that is said in days would be one trace.
            var credentials = isForGuests
                ? Guests.CredentialsOf(context.Request.Headers.Authorization.ToString(), gateway.Dispatcher.GuestLinks)
                : Credentials.Of(context, gateway.Options);
            await gateway.ServeAsync(socket, new Handshake(context, credentials)).ConfigureAwait(false);
        }
        finally
        {
            gateway.Leave();
        }
    }

    private static Task RefuseAsync(HttpContext context, int status, string reason)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(reason + "\n");
    }
}
