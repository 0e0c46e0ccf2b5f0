using ActorCluster.Controller;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorCluster.Gateway;

/// <summary>
/// The route by which an operator moves a controller (a cluster singleton) to another node. It is mapped only if the
/// application asks for it.
/// </summary>
public static class ClusterSwitchEndpoint
{
    private const int ConcurrentMax = 16;

    /// <summary>
    /// The value of <c>Retry-After</c>. It is the time that a switch waits for a controller whose work does not stop.
    /// </summary>
    private const string RetryAfterSeconds = "10";

    /// <summary>
    /// Maps <c>POST /cluster/singletons/{name}/switch</c> with the body <c>{"to":"node2","term":7}</c>. It moves a
    /// controller, and responds when the move has completed or has definitely failed. A term is one run of a controller
    /// on one node. Take its number from <c>singletons</c> in <c>/cluster/status</c>: the request ends only that term,
    /// so a retry does not move the controller again.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="policy">
    /// The name of the authorization policy that callers must satisfy; null admits any signed-in user, by the
    /// application's default policy.
    /// </param>
    /// <returns>The route, for further conventions such as rate limits.</returns>
    /// <exception cref="InvalidOperationException">
    /// The application has not registered authorization, so the route would admit either all callers or none.
    /// </exception>
    /// <remarks>
    /// 200 <c>{"done":true,"term":8,"reason":""}</c>: the controller runs on the target node. 409 with the same JSON
    /// fields: the switch has failed, and <c>reason</c> explains why. 404: the application has no controller of that
    /// name. 503 with <c>Retry-After</c>: 16 other switches are waiting on this node, and nothing was started. 400: the
    /// body is invalid. 415: the body is not <c>application/json</c>. That type is required because a foreign web page
    /// cannot send it with the user's cookies. 401 and 403 come from the application.
    /// </remarks>
    public static IEndpointConventionBuilder MapClusterSwitch(
        this IEndpointRouteBuilder endpoints,
        string? policy = null
    )
    {
        OperatorRoute.RequireAuthorization(endpoints, nameof(MapClusterSwitch));
        var getControllers = ClusterEndpoints.ResolveLater<IControllers>(endpoints);
        var slots = new SemaphoreSlim(ConcurrentMax);
        return OperatorRoute.Protect(
            endpoints.MapPost("/cluster/singletons/{name}/switch", context =>
                SwitchAsync(getControllers(), slots, context)
            ),
            policy
        );
    }

    private static async Task SwitchAsync(IControllers controllers, SemaphoreSlim slots, HttpContext context)
    {
        var name = (string)context.Request.RouteValues["name"]!;
        if (!context.Request.HasJsonContentType())
        {
            await RejectAsync(context, StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json.")
                .ConfigureAwait(false);
            return;
        }
        if (
            await OperatorRoute.ReadAsync(context, OperatorJson.Default.SwitchRequestBody).ConfigureAwait(false)
            is not { To: { Length: > 0 } to, Term: { } term }
        )
        {
            await RejectAsync(
                    context,
                    StatusCodes.Status400BadRequest,
                    $"Send {{\"to\":\"NODE\",\"term\":N}}, {OperatorRoute.BodyBytesMax} bytes at most: "
                        + $"the node that is to run {name}, and its term in 'singletons' of /cluster/status."
                )
                .ConfigureAwait(false);
            return;
        }
        if (controllers.Status.All(s => s.Name != name))
        {
            await RejectAsync(
                    context,
                    StatusCodes.Status404NotFound,
                    $"This node has no singleton '{name}'; 'singletons' of /cluster/status names the known ones."
                )
                .ConfigureAwait(false);
            return;
        }
        if (!slots.Wait(0, CancellationToken.None))
        {
            context.Response.Headers.RetryAfter = RetryAfterSeconds;
            await RejectAsync(
                    context,
                    StatusCodes.Status503ServiceUnavailable,
                    $"{ConcurrentMax} switches are already waiting on this node; this one was not started. "
                        + $"Try again in {RetryAfterSeconds} s, or try another node."
                )
                .ConfigureAwait(false);
            return;
        }
        SwitchResult result;
        // The request's cancellation token is not passed on. If the caller disconnects, the switch continues anyway,
        // and this node must still wait for its outcome to record it in the audit log.
        Task<SwitchResult> SwitchNowAsync() => controllers.SwitchAsync(name, to, term, CancellationToken.None);
        try
        {
            result = await OperatorRoute
                .AuditedAsync(
                    context,
                    $"switch {name} to {to}",
                    SwitchNowAsync,
                    r => new(r.Done, r.Reason),
                    reason => new(false, 0, reason)
                )
                .ConfigureAwait(false);
        }
        finally
        {
            slots.Release();
        }
        await RespondAsync(context, result.Done ? StatusCodes.Status200OK : StatusCodes.Status409Conflict, result)
            .ConfigureAwait(false);
    }

    private static Task RejectAsync(HttpContext context, int status, string reason) =>
        RespondAsync(context, status, new SwitchResult(false, 0, reason));

    private static Task RespondAsync(HttpContext context, int status, SwitchResult result) =>
        Results.Json(result, OperatorJson.Default.SwitchResult, statusCode: status).ExecuteAsync(context);
}
