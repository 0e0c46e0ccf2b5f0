using ActorCluster.Hosting;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>
/// Gives each request the scheme, host and path base of <c>Cluster:PublicUrl</c>. Redirects, cookies and the origin
/// check are then right behind any proxy, without trust in a header that a client could forge.
/// </summary>
internal sealed class PublicUrlFilter(PublicAddress address) : IStartupFilter
{
    public Action<IApplicationBuilder> Configure(Action<IApplicationBuilder> next) =>
        app =>
        {
            app.Use(
                (context, inner) => address.Url is { } url ? ServeAsync(url, context, inner) : inner(Secured(context))
            );
            next(app);
        };

    /// <summary>Without the setting, a proxy can still say that it has used HTTPS. A client gains nothing by it.</summary>
    private static HttpContext Secured(HttpContext context)
    {
        if (context.Request.Headers["X-Forwarded-Proto"] == "https")
            context.Request.Scheme = "https";
        return context;
    }

    private static Task ServeAsync(Uri url, HttpContext context, RequestDelegate inner)
    {
        var request = context.Request;
        var pathBase = PathString.FromUriComponent(url.AbsolutePath.TrimEnd('/'));
        var path = request.PathBase + request.Path;
        request.Scheme = url.Scheme;
        request.Host = new HostString(url.Authority);
        request.PathBase = pathBase;

        // Code that trusts direct requests must see that the host is not the one that the client has sent.
        request.Headers["X-Forwarded-Host"] = request.Host.ToUriComponent();
        if (!pathBase.HasValue || !path.StartsWithSegments(pathBase, out var typed, out var rest))
            return inner(context); // The proxy has removed the path base, or the request is a probe.

        request.Path = rest.HasValue ? rest : "/";
        var isCanonical = rest.HasValue && typed.Equals(pathBase, StringComparison.Ordinal);
        if (isCanonical || !HttpMethods.IsGet(request.Method))
            return inner(context);

        // Relative links need the final slash, and a cookie's path is case-sensitive.
        context.Response.Redirect(pathBase + request.Path + request.QueryString);
        return Task.CompletedTask;
    }
}
