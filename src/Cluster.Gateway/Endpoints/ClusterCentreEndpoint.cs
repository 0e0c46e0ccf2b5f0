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
    /// <remarks>
    /// <para>
    /// <c>GET /cluster/api/NAME</c> returns a view. <c>overview</c> is the state that the page shows, and <c>live</c>
    /// sends it every second as server-sent events, with null for what has not changed. <c>history</c> has the data of
    /// the charts: for each node, a list of times and a list of values for each figure. <c>links</c> has the
    /// <c>CentreLinks</c>. <c>load?node=</c> has a node's numbers of <c>shards</c>, <c>conferences</c> and <c>jobs</c>,
    /// and the flags <c>drains</c> and <c>empty</c>. <c>export?of=</c> returns a user's data as a ZIP file, or, with
    /// <c>check=true</c>, only says whether the id is known.
    /// </para>
    /// <para>
    /// The other views are named after the tool's commands. <c>rooms</c> and <c>conferences</c> take <c>find</c>,
    /// <c>node</c> and <c>after</c>; <c>jobs</c> takes <c>state</c> and <c>id</c>; and <c>erasures</c> takes <c>of</c>.
    /// Lists take <c>limit</c>. <c>feed</c> returns <c>handlers</c> and their <c>stuck</c> events, and <c>effects</c>
    /// returns <c>stuckEffects</c>, <c>stuckEffectCount</c> and <c>waitingEffects</c>.
    /// </para>
    /// <para>
    /// <c>POST /cluster/api/NAME</c> runs an action, and asks for no confirmation. It returns 200 if the action was
    /// done, 400 if the request is invalid (as is the reset of a setting that is not set), 401 or 403 if the caller has
    /// no access, 409 if the action was not done, and 415 if the body is not <c>application/json</c>. With 503, the
    /// database or another node did not respond, and the outcome is unknown. The status is also 503 if 64 pages and
    /// calls are already open on this node; the action was then not started.
    /// </para>
    /// </remarks>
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
