using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>
/// Makes browsers revalidate the SDK's modules, unless the application has set <c>Cache-Control</c> itself.
/// <c>UseStaticFiles</c> sets none, so a browser would run old modules after an upgrade, or those of two versions.
/// </summary>
internal sealed class SdkCacheFilter : IStartupFilter
{
    /// <summary>It may follow a path base, which the application's pipeline has not removed yet.</summary>
    private const string Folder = "/_content/ActorCluster.";

    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(ServeAsync);
            next(app);
        };

    private static Task ServeAsync(HttpContext context, RequestDelegate inner)
    {
        if (context.Request.Path.Value?.Contains(Folder, StringComparison.OrdinalIgnoreCase) == true)
            context.Response.OnStarting(AddHeaderAsync, context.Response);
        return inner(context);
    }

    private static Task AddHeaderAsync(object response)
    {
        var (headers, request) = (((HttpResponse)response).Headers, ((HttpResponse)response).HttpContext.Request);
        headers.TryAdd("Cache-Control", "no-cache");
        if (request.Headers.ContainsKey("Service-Worker"))
            headers.TryAdd("Service-Worker-Allowed", "/"); // For the option "scope" of enablePush.
        return Task.CompletedTask;
    }
}
