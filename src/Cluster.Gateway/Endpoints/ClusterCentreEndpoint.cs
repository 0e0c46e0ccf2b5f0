using ActorCluster.Admin;
using ActorCluster.Gateway.Centre;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway;

/// <summary>The control centre, and the routes behind it that the tool uses too. Mapped only where the application asks for it.</summary>
public static class ClusterCentreEndpoint
{
    /// <summary>
    /// Maps the page <c>/cluster</c> and <c>/cluster/api/*</c> for callers who satisfy the policy or present a token of the
    /// command-line tool.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="policy">Name of the authorization policy of your admins.</param>
    /// <returns>For further conventions, such as a host or rate limits.</returns>
    /// <exception cref="InvalidOperationException">The application has no authorization.</exception>
    public static IEndpointConventionBuilder MapClusterCentre(this IEndpointRouteBuilder endpoints, string policy)
    {
        ArgumentException.ThrowIfNullOrEmpty(policy);
        OperatorRoute.RequireAuthorization(endpoints, nameof(MapClusterCentre));
        var (clusterOf, nodeOf) = (
            ClusterEndpoints.LaterOf<IOperator>(endpoints),
            ClusterEndpoints.LaterOf<IGatewayNode>(endpoints)
        );
        var door = new CentreDoor(policy, () => new ToolToken(nodeOf().Secrets), clusterOf);
        var feed = new CentreFeed(
            clusterOf,
            endpoints.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping
        );
        var routes = endpoints.MapGroup("/cluster").AllowAnonymous(); // The door asks: the tool has no sign-in of the application's.
        routes.MapGet("", door.Guard((context, _) => CentreFiles.SendPageAsync(context)));
        foreach (var file in CentreFiles.Parts)
            routes.MapGet(file, context => CentreFiles.SendAsync(context, file));
        routes.MapGet("api/id", context =>
            CentreCalls.SendAsync(context, StatusCodes.Status200OK, new() { ["cluster"] = clusterOf().ClusterId })
        );
        routes.MapGet("api/live", door.Guard((context, _) => feed.SendAsync(context)));
        routes.MapGet("api/links", door.Guard((context, _) => CentreCalls.LinksAsync(context)));
        routes.MapGet("api/export", door.Guard(CentreCalls.ExportAsync));
        routes.MapGet("api/{name}", door.Guard((context, _) => CentreCalls.ViewAsync(context, clusterOf())));
        routes.MapPost("api/{name}", door.Guard((context, who) => CentreCalls.ActAsync(context, clusterOf(), who)));
        return routes;
    }
}
