using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;

namespace ActorCluster.Gateway;

/// <summary>Maps the HTTP API for rooms, messages, users and presence.</summary>
public static class ClusterApiEndpoint
{
    /// <summary>
    /// Maps the HTTP API of docs/http-api.md, and its description at <c>openapi.json</c>. Each request acts as the
    /// signed-in user, with the same permissions, policy, filters and rate limits as on a WebSocket.
    /// </summary>
    /// <param name="endpoints">The application.</param>
    /// <param name="prefix">The path below which all routes lie. Map nothing else below it.</param>
    /// <returns>The group of all routes, for <c>RequireAuthorization</c> or <c>RequireCors</c>.</returns>
    /// <exception cref="InvalidOperationException"><c>AddClusterGateway</c> was not called.</exception>
    public static IEndpointConventionBuilder MapClusterApi(
        this IEndpointRouteBuilder endpoints,
        string prefix = "/api/chat"
    )
    {
        var gatewayOf = ClusterEndpoints.ResolveLater<ClusterGateway>(endpoints);
        var group = endpoints.MapGroup(prefix);
        var limits = endpoints.ServiceProvider.GetRequiredService<ApiLimits>();
        using var content = OpenDescription();
        using var description = JsonDocument.Parse(content);
        foreach (var (method, pattern, handle) in Routes(new ApiCommands()))
        {
            var target = TargetCheck.ForRoute(description.RootElement, method, pattern);
            var limited = limits.Wrap(pattern, call =>
            {
                target.Check(call.Context.Request);
                return handle(call);
            });
            string[] methods = handle == ApiFiles.DownloadAsync ? [method, HttpMethods.Head] : [method];
            group.MapMethods(pattern, methods, context => ApiCall.ServeAsync(context, gatewayOf(), limited));
        }
        var added = endpoints.ServiceProvider.GetServices<IApiRoutes>().SelectMany(package => package.Routes);
        foreach (var (method, pattern, handle) in added)
        {
            var limited = limits.Wrap(pattern, handle);
            group.MapMethods(pattern, [method], context => ApiCall.ServeAsync(context, gatewayOf(), limited));
        }
        group.MapGet("/openapi.json", DescribeAsync);
        return group;
    }

    /// <summary>
    /// Opens the API's description in OpenAPI 3.1, as JSON. Its paths are relative to the prefix. ASP.NET Core does not
    /// describe these routes in the application's own document; a document transformer can add them from here.
    /// </summary>
    public static Stream OpenDescription() => new MemoryStream(OpenApiWriter.Bytes, writable: false);

    internal static (string Method, string Pattern, Func<ApiCall, Task> Handle)[] Routes(ApiCommands commands) =>
        [
            .. from one in CommandBindings.Routes
            select (
                one.Route.Method,
                one.Route.Pattern,
                (one.Route as OwnRoute)?.Handle ?? commands.HandlerFor(one.Command!.Name, one.Route)
            ),
        ];

    private static async Task DescribeAsync(HttpContext context)
    {
        context.Response.ContentType = "application/json; charset=utf-8";
        await using var document = OpenDescription();
        await document.CopyToAsync(context.Response.Body, context.RequestAborted).ConfigureAwait(false);
    }
}
