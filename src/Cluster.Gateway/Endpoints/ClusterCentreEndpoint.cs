using ActorCluster.Admin;
using ActorCluster.Gateway.Centre;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorCluster.Gateway;

/// <summary>
/// Maps the control centre (the operators' web page) and its API, which the command-line tool also uses. These routes
/// exist only if the application calls <see cref="MapClusterCentre"/>.
/// </summary>
public static class ClusterCentreEndpoint
{
    /// <summary>
    /// Maps the page <c>/cluster</c> and <c>/cluster/api/*</c> for callers who satisfy the policy or present a token of
    /// the command-line tool. Only the page's static assets and <c>/cluster/api/id</c>, which returns the cluster's id,
    /// need no authorization.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="policy">The name of the authorization policy that operators must satisfy.</param>
    /// <returns>The group of routes, for further conventions such as a required host or rate limits.</returns>
    /// <exception cref="InvalidOperationException">The application has no authorization.</exception>
    public static IEndpointConventionBuilder MapClusterCentre(this IEndpointRouteBuilder endpoints, string policy)
    {
        ArgumentException.ThrowIfNullOrEmpty(policy);
        OperatorRoute.RequireAuthorization(endpoints, nameof(MapClusterCentre));
        var getOperator = ClusterEndpoints.ResolveLater<IOperator>(endpoints);
        var getNode = ClusterEndpoints.ResolveLater<IGatewayNode>(endpoints);
        var authorization = new CentreAuthorization(policy, () => new ToolToken(getNode().Secrets), getOperator);
        var feed = new CentreFeed(
            getOperator,
            endpoints.ServiceProvider.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping
        );

        // The routes authorize requests themselves, because the tool does not use the application's sign-in.
        var routes = endpoints.MapGroup("/cluster").AllowAnonymous();
        routes.MapGet("", authorization.Guard((context, _) => CentreFiles.SendPageAsync(context)));
        foreach (var file in CentreFiles.Assets)
            routes.MapGet(file, context => CentreFiles.SendAsync(context, file));
        routes.MapGet("api/id", context =>
            CentreCalls.SendAsync(context, StatusCodes.Status200OK, new() { ["cluster"] = getOperator().ClusterId })
        );
        routes.MapGet("api/live", authorization.Guard((context, _) => feed.SendAsync(context)));
        routes.MapGet("api/links", authorization.Guard((context, _) => CentreCalls.LinksAsync(context)));
        routes.MapGet("api/export", authorization.Guard(CentreCalls.ExportAsync));
        routes.MapGet("api/{name}", authorization.Guard((context, _) => CentreCalls.ViewAsync(context, getOperator())));
        routes.MapPost(
            "api/{name}",
            authorization.Guard((context, caller) => CentreCalls.ActAsync(context, getOperator(), caller))
        );
        return routes;
    }
}
