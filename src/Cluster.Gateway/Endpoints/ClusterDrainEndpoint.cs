using ActorCluster.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorCluster.Gateway;

/// <summary>The route by which an operator drains a node. It is mapped only if the application asks for it.</summary>
public static class ClusterDrainEndpoint
{
    private const long SecondsMax = 30 * 24 * 60 * 60;

    /// <summary>
    /// Maps <c>POST /cluster/nodes/{name}/drain</c>, which moves the node's rooms, presence and conferences to other
    /// nodes. The body is <c>{}</c>, or <c>{"within":600}</c> to spread the moves over that many seconds. <c>DELETE</c>
    /// on the same path cancels the drain.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="policy">
    /// The name of the authorization policy that callers must satisfy; null admits any signed-in user, by the
    /// application's default policy.
    /// </param>
    /// <exception cref="InvalidOperationException">
    /// The application has not registered authorization, so the route would admit either all callers or none.
    /// </exception>
    /// <remarks>
    /// 200 <c>{"done":true,"reason":""}</c>: the drain request is stored in the database. 409 with the same JSON
    /// fields: the request was rejected, or the database is unavailable; <c>reason</c> explains which. 400: the body is
    /// invalid. 415: the body is not <c>application/json</c>. That type is required because a foreign web page cannot
    /// send it with the user's cookies. 401 and 403 come from the application.
    /// </remarks>
    public static void MapClusterDrain(this IEndpointRouteBuilder endpoints, string? policy = null)
    {
        OperatorRoute.RequireAuthorization(endpoints, nameof(MapClusterDrain));
        var getDrains = ClusterEndpoints.ResolveLater<IDrains>(endpoints);
        OperatorRoute.Protect(
            endpoints.MapPost("/cluster/nodes/{name}/drain", (HttpContext context, string name) =>
                DrainAsync(getDrains(), name, context)
            ),
            policy
        );
        OperatorRoute.Protect(
            endpoints.MapDelete("/cluster/nodes/{name}/drain", (HttpContext context, string name) =>
                RunAuditedAsync(context, $"undrain {name}", () => getDrains().TakeBackAsync(name))
            ),
            policy
        );
    }

    private static async Task<IResult> DrainAsync(IDrains drains, string name, HttpContext context)
    {
        if (!context.Request.HasJsonContentType())
            return Reject(StatusCodes.Status415UnsupportedMediaType, "Send the body as application/json.");
        if (
            await OperatorRoute.ReadAsync(context, OperatorJson.Default.DrainRequestBody).ConfigureAwait(false)
            is not { Within: >= 0 and <= SecondsMax } body
        )
            return Reject(
                StatusCodes.Status400BadRequest,
                $"Send {{}}, or {{\"within\":SECONDS}} with {SecondsMax} at most, to spread the moves over that time."
            );
        var within = TimeSpan.FromSeconds(body.Within);
        return await RunAuditedAsync(context, $"drain {name} within {within}", () =>
                drains.DrainAsync(name, within, CancellationToken.None)
            )
            .ConfigureAwait(false);
    }

    private static async Task<IResult> RunAuditedAsync(
        HttpContext context,
        string description,
        Func<Task<DrainAnswer>> action
    )
    {
        var result = await OperatorRoute
            .AuditedAsync(context, description, action, a => new(a.Done, a.Reason), reason => new(false, reason))
            .ConfigureAwait(false);
        return Results.Json(
            result,
            OperatorJson.Default.DrainAnswer,
            statusCode: result.Done ? StatusCodes.Status200OK : StatusCodes.Status409Conflict
        );
    }

    private static IResult Reject(int status, string reason) =>
        Results.Json(new DrainAnswer(false, reason), OperatorJson.Default.DrainAnswer, statusCode: status);
}
