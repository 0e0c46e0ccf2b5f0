using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway.Centre;

/// <summary>Serves the control centre's page and assets from this assembly's embedded resources.</summary>
internal static class CentreFiles
{
    public static readonly string[] Assets =
    [
        "centre.css",
        "centre.js",
        "centre-table.js",
        "centre-actions.js",
        "centre-usage.js",
        "centre-attention.js",
        "look.css",
        "language.js",
        "centre-de.json",
        "centre-fr.json",
        "centre-ja.json",
    ];

    public static Task SendPageAsync(HttpContext context)
    {
        if (!context.Request.Path.Value!.EndsWith('/'))
            return SendAsync(context, "centre.html");

        // The page uses relative URLs, which a trailing slash would break.
        context.Response.Redirect($"../cluster{context.Request.QueryString}");
        return Task.CompletedTask;
    }

    public static async Task SendAsync(HttpContext context, string name)
    {
        SetHeaders(
            context,
            Path.GetExtension(name) switch
            {
                ".js" => "text/javascript",
                ".json" => "application/json",
                var extension => $"text/{extension[1..]}",
            }
        );
        await using var file = typeof(CentreFiles).Assembly.GetManifestResourceStream(name)!;
        await file.CopyToAsync(context.Response.Body).ConfigureAwait(false);
    }

    /// <summary>
    /// Sets the content type and the security headers. The headers forbid caching, loading from other origins,
    /// assigning plain strings to DOM properties such as <c>innerHTML</c> (Trusted Types), and showing the page in a
    /// frame.
    /// </summary>
    public static void SetHeaders(HttpContext context, string type)
    {
        var headers = context.Response.Headers;
        headers.ContentType = $"{type}; charset=utf-8";
        headers.CacheControl = "no-store";
        headers.XContentTypeOptions = "nosniff";
        headers.ContentSecurityPolicy =
            "default-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'; "
            + "require-trusted-types-for 'script'";
    }
}
