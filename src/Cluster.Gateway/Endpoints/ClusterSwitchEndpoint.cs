using ActorCluster.Controller;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorCluster.Gateway;

/// <summary>The route by which an operator moves a controller. Mapped only where the application asks for it.</summary>
public static class ClusterSwitchEndpoint
{
    private const int AtOnceMax = 16;

    /// <summary>What work that does not end takes until the waiting for it does.</summary>
    private const string RetryAfterSeconds = "10";

    /// <summary>
    /// Maps <c>POST /cluster/singletons/{name}/switch</c> with the body <c>{"to":"camserver2","term":7}</c>. It moves a
    /// controller, and responds when the move has completed or has definitely failed. Take the term from <c>singletons</c> in
    /// <c>/cluster/status</c>: the request ends only that term, so a retry has no effect.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="policy">
    /// The name of the authorization policy that callers must satisfy; null admits any signed-in user, by the application's
    /// default policy.
    /// </param>
    /// <returns>For further conventions, such as rate limits.</returns>
    /// <exception cref="InvalidOperationException">
    /// The application has no authorization: nobody could be let in, or everybody would be.
    /// </exception>
    /// <remarks>
    /// 200 <c>{"done":true,"term":8,"reason":""}</c>: it is there. 409 with the same members: it is not, and the reason says what
    /// is the case. 404: this program has no controller of that name. 503 with <c>Retry-After</c>: 16 others wait at this node;
    /// nothing was begun. 400: the body is not as above. 415: it is not <c>application/json</c>, which a foreign web page cannot
    /// send with its visitor's cookies. 401 and 403 are the application's own.
    /// </remarks>
    public static IEndpointConventionBuilder MapClusterSwitch(
        this IEndpointRouteBuilder endpoints,
        string? policy = null
    )
    {
        OperatorRoute.RequireAuthorization(endpoints, nameof(MapClusterSwitch));
        var controllersOf = ClusterEndpoints.LaterOf<IControllers>(endpoints);
        var places = new SemaphoreSlim(AtOnceMax);
        return OperatorRoute.For(
            endpoints.MapPost("/cluster/singletons/{name}/switch", context =>
                SwitchAsync(controllersOf(), places, context)
            ),
            policy
        );
    }

    private static async Task SwitchAsync(IControllers controllers, SemaphoreSlim places, HttpContext context)
    {
        var name = (string)context.Request.RouteValues["name"]!;
        if (!context.Request.HasJsonContentType())
        {
            await RefuseAsync(context, StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json.")
                .ConfigureAwait(false);
            return;
        }
        if (
            await OperatorRoute.ReadAsync(context, OperatorJson.Default.SwitchOrder).ConfigureAwait(false)
            is not { To: { Length: > 0 } to, Term: { } term }
        )
        {
            await RefuseAsync(
                    context,
                    StatusCodes.Status400BadRequest,
                    $"Send {{\"to\":\"NODE\",\"term\":N}}, {OperatorRoute.BodyBytesMax} bytes at most: the node that is to run {name}, and its term in 'singletons' of /cluster/status."
                )
                .ConfigureAwait(false);
            return;
        }
        if (controllers.Status.All(s => s.Name != name))
        {
            await RefuseAsync(
                    context,
                    StatusCodes.Status404NotFound,
                    $"This node has no singleton '{name}'; 'singletons' of /cluster/status names those that it has."
                )
                .ConfigureAwait(false);
            return;
        }
        if (!places.Wait(0, CancellationToken.None))
        {
            context.Response.Headers.RetryAfter = RetryAfterSeconds;
            await RefuseAsync(
                    context,
                    StatusCodes.Status503ServiceUnavailable,
                    $"{AtOnceMax} switches wait at this node already; nothing was begun. Ask again in {RetryAfterSeconds} s, or another node."
                )
                .ConfigureAwait(false);
            return;
        }
        SwitchResult result;
        // Not ended with the request: whoever hangs up would leave a switch under way that nobody looks at.
        Task<SwitchResult> SwitchNowAsync() => controllers.SwitchAsync(name, to, term, CancellationToken.None);
        try
        {
            result = await OperatorRoute
                .AuditedAsync(
                    context,
                    $"switch {name} to {to}",
                    SwitchNowAsync,
                    r => new(r.Done, r.Reason),
                    why => new(false, 0, why)
                )
                .ConfigureAwait(false);
        }
        finally
        {
            places.Release();
        }
        await AnswerAsync(context, result.Done ? StatusCodes.Status200OK : StatusCodes.Status409Conflict, result)
            .ConfigureAwait(false);
    }

    private static Task RefuseAsync(HttpContext context, int status, string reason) =>
        AnswerAsync(context, status, new SwitchResult(false, 0, reason));

    private static Task AnswerAsync(HttpContext context, int status, SwitchResult result) =>
        Results.Json(result, OperatorJson.Default.SwitchResult, statusCode: status).ExecuteAsync(context);
}
