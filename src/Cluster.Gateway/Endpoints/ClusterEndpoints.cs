using System.Diagnostics;
using ActorCluster.Admin;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Upgrades;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.Routing.Constraints;
using Microsoft.AspNetCore.Routing.Patterns;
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
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IStartupFilter, PublicUrlFilter>());
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IStartupFilter, HandshakeFilter>());
        services.TryAddEnumerable(ServiceDescriptor.Singleton<IStartupFilter, SdkCacheFilter>());
        PathBaseCookies.AddTo(services);
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IPostConfigureOptions<AuthenticationOptions>, SessionCookieHandler.Setup>()
        );
        services.AddHostedService<UnfollowedAccounts>();
        services.TryAddSingleton<IUserIdChoice, GatewayChoices>();
        services.TryAddSingleton<IGuestChoice, GatewayChoices>();
        services.TryAddSingleton<NoticePolicy>();
        services.TryAddSingleton<INoticePolicy>(provider => provider.GetRequiredService<NoticePolicy>());
        services.TryAddSingleton<ApiLimits>();
        services.TryAddSingleton<HubCommands>();
        services.TryAddEnumerable(
            ServiceDescriptor.Singleton<IConfigureOptions<HubOptions<RoomHub>>, RoomHubOptions>()
        );
        services.TryAddSingleton<IClientTransport>(provider => provider.GetRequiredService<ClusterGateway>());
        return services;
    }

    /// <summary>
    /// Adds the gateway's services, and configures options such as the claims for the user's id and display name.
    /// </summary>
    public static IServiceCollection AddClusterGateway(
        this IServiceCollection services,
        Action<ClusterGatewayOptions> configure
    ) => services.AddClusterGateway().Configure(configure);

    /// <summary>
    /// Maps the WebSocket endpoint of docs/client-protocol.md. Below that path it maps <c>files/{token}</c> for uploads
    /// and downloads, and <c>guest</c> for conference guests. The user is <c>HttpContext.User</c>, as
    /// <see cref="ClusterGatewayOptions"/> reads it.
    /// </summary>
    /// <remarks>
    /// A connection is closed when its cookie or token expires, or by <see cref="Sessions.IClientSessions"/>. A request
    /// that is not a WebSocket gets 400, and one beyond <c>Cluster:Limits:Connections</c> gets 503, each with a
    /// one-line reason. A web page cannot read the HTTP response to a WebSocket request, so its connection is accepted,
    /// and then closed with a <c>bye</c> frame that gives the reason. A page of a foreign origin also gets a <c>bye</c>
    /// frame. Such a page must be rejected because the browser sends the user's cookies with its requests.
    /// </remarks>
    public static IEndpointConventionBuilder MapClusterGateway(this IEndpointRouteBuilder endpoints, string pattern)
    {
        var getGateway = ResolveLater<ClusterGateway>(endpoints);
        // The token in a file URL is its authorization. Requiring the application's sign-in as well would reject pages
        // that another node served, whose requests to this node are cross-origin.
        string[] methods = [HttpMethods.Get, HttpMethods.Head, HttpMethods.Post, HttpMethods.Options];
        endpoints
            .MapMethods($"{pattern.TrimEnd('/')}/files/{{token}}", methods, context =>
                getGateway().Files is { } files
                    ? files.ServeAsync(context, (string)context.Request.RouteValues["token"]!)
                    : RejectAsync(context, StatusCodes.Status404NotFound, "This server does not store files.")
            )
            .AllowAnonymous();

        MapSocket(YieldingPattern(pattern, "guest"), isForGuests: true).AllowAnonymous();
        return MapSocket(RoutePatternFactory.Parse(pattern), isForGuests: false).WithMetadata(HandshakeFilter.Marker);

        // Over HTTPS browsers speak HTTP/2, and there a WebSocket begins with CONNECT.
        IEndpointConventionBuilder MapSocket(RoutePattern path, bool isForGuests) =>
            endpoints
                .Map(
                    path,
                    endpoints
                        .CreateApplicationBuilder()
                        .UseWebSockets()
                        .Use(_ => context => AcceptAsync(getGateway(), context, isForGuests))
                        .Build()
                )
                .WithMetadata(new HttpMethodMetadata([HttpMethods.Get, HttpMethods.Connect]));
    }

    /// <summary>
    /// Maps <c>/health/live</c> (200 while the process responds) and <c>/health/ready</c> (200 while clients may be
    /// sent here; else 503 with the reason).
    /// </summary>
    /// <remarks>
    /// It also maps <c>/CAMServer/healthcheck</c> for load balancers, which returns <c>{"status":200}</c> while the
    /// node is ready, is not draining and is not in back-end mode (in which it accepts no clients). An application's
    /// own route with that path takes precedence.
    /// </remarks>
    public static void MapClusterHealth(this IEndpointRouteBuilder endpoints)
    {
        var getNode = ResolveLater<IGatewayNode>(endpoints);
        var routes = endpoints.MapGroup("").ExcludeFromDescription();
        ((IEndpointConventionBuilder)routes).Finally(route =>
        {
            // A fallback policy would redirect to a login page, which probes count as healthy.
            if (!route.Metadata.Any(item => item is IAuthorizeData or AuthorizationPolicy))
                route.Metadata.Add(new AllowAnonymousAttribute());
        });
        routes.MapGet("/health/live", () =>
            Results.Json(new HealthReport(200, "live"), StatusJson.Default.HealthReport)
        );
        routes.MapGet("/health/ready", () =>
        {
            var (isReady, reason) = getNode().Health;
            var status = isReady ? StatusCodes.Status200OK : StatusCodes.Status503ServiceUnavailable;
            return Results.Json(new HealthReport(status, reason), StatusJson.Default.HealthReport, statusCode: status);
        });
        routes
            .Map(YieldingPattern("/CAMServer", "healthcheck"), () => CheckBalancerHealth(getNode()))
            .WithMetadata(new HttpMethodMetadata([HttpMethods.Get, HttpMethods.Head]));
    }

    /// <summary>
    /// Maps <c>GET /cluster/status</c>, which returns the members, modes and shards, the latest downing decisions, why
    /// this node cannot join, and why its last incarnation (run) ended.
    /// </summary>
    public static IEndpointConventionBuilder MapClusterStatus(this IEndpointRouteBuilder endpoints)
    {
        var getNode = ResolveLater<IGatewayNode>(endpoints);
        return endpoints
            .MapGet("/cluster/status", () => Results.Json(getNode().Status(), StatusJson.Default.ClusterStatus))
            .ExcludeFromDescription();
    }

    /// <summary>
    /// Returns a function that resolves a service when a request needs it, because routes are mapped before the node
    /// starts.
    /// </summary>
    internal static Func<T> ResolveLater<T>(IEndpointRouteBuilder endpoints)
        where T : notnull
    {
        var services = endpoints.ServiceProvider;
        if (services.GetService<IServiceProviderIsService>()?.IsService(typeof(T)) == false)
            throw new InvalidOperationException(
                "These routes need the gateway's services: "
                    + "call services.AddClusterGateway() before the application is built."
            );
        return services.GetRequiredService<T>;
    }

    private static IResult CheckBalancerHealth(IGatewayNode node)
    {
        if (node.Health is (false, var reason))
            return Unavailable(reason);
        if (node.IsDraining)
            return Unavailable("the node is draining");
        if (node.IsBackEnd)
            return Unavailable("the node is a back end");
        return Results.Text("""{"status":200}""", "application/json");

        static IResult Unavailable(string message) =>
            Results.Json(
                new HealthReport(503, message),
                StatusJson.Default.HealthReport,
                statusCode: StatusCodes.Status503ServiceUnavailable
            );
    }

    private static Task AcceptAsync(ClusterGateway gateway, HttpContext context, bool isForGuests)
    {
        var origin = context.Request.Headers.Origin.ToString();
        if (!context.WebSockets.IsWebSocketRequest)
        {
            if (context.Request.Headers.SecWebSocketKey.Count > 0)
                gateway.WarnOfDroppedUpgrade();
            return RejectAsync(
                context,
                StatusCodes.Status400BadRequest,
                "This is a WebSocket endpoint; see docs/client-protocol.md."
            );
        }

        if (!gateway.MayConnectFrom(origin, context.Request.Host.Value ?? ""))
        {
            var foreign =
                $"Pages of {origin} may not connect here; "
                + "serve them from a node, or add their origin to Cluster:Origins.";
            return HandshakeFilter.RejectAsync(context, "ForeignOrigin", foreign);
        }
        if (gateway.TryEnter())
            return ServeAsync(gateway, context, isForGuests);
        return origin.Length > 0
            ? HandshakeFilter.RejectAsync(context, "Full", gateway.FullMessage)
            : RejectAsync(context, StatusCodes.Status503ServiceUnavailable, gateway.FullMessage);
    }

    private static async Task ServeAsync(ClusterGateway gateway, HttpContext context, bool isForGuests)
    {
        try
        {
            using var socket = await SocketUpgrade
                .AcceptAsync(context, HandshakeFilter.ProtocolOf(context))
                .ConfigureAwait(false);

            // Detach from the request's trace. Otherwise all commands of a connection, which may last for days, would
            // form one trace.
            Activity.Current = null;
            var credentials = isForGuests
                ? Guests.Authenticate(context.Request.Headers.Authorization.ToString(), gateway.Dispatcher.GuestLinks)
                : Credentials.FromRequest(context, gateway.Options);
            await gateway.ServeAsync(socket, new Handshake(context, credentials)).ConfigureAwait(false);
        }
        finally
        {
            gateway.Leave();
        }
    }

    private static Task RejectAsync(HttpContext context, int status, string reason)
    {
        context.Response.StatusCode = status;
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(reason + "\n");
    }

    /// <summary>
    /// Returns the pattern of one path. Its last segment is a parameter with a single value, so it yields to an
    /// application's own route with that path, but not to a catch-all route.
    /// </summary>
    private static RoutePattern YieldingPattern(string folder, string segment) =>
        RoutePatternFactory.Parse(
            $"{folder.TrimEnd('/')}/{{{segment}}}",
            defaults: null,
            parameterPolicies: new RouteValueDictionary { [segment] = new StringRouteConstraint(segment) }
        );
}
