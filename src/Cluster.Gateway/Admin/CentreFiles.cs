using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway.Centre;

/// <summary>The page, out of this assembly. Browsers are told to load nothing else for it, to make no HTML of any text, and to show it in no frame.</summary>
internal static class CentreFiles
{
    public static readonly string[] Parts =
    [
        "centre.css",
        "centre.js",
        "centre-table.js",
        "centre-actions.js",
        "centre-usage.js",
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
        context.Response.Redirect($"../cluster{context.Request.QueryString}"); // Its addresses are relative.
        return Task.CompletedTask;
    }

    public static async Task SendAsync(HttpContext context, string name)
    {
        Begin(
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

    public static void Begin(HttpContext context, string type)
    {
        var headers = context.Response.Headers;
        (headers.ContentType, headers.CacheControl, headers.XContentTypeOptions) = (
            $"{type}; charset=utf-8",
            "no-store",
            "nosniff"
        );
        headers.ContentSecurityPolicy =
            "default-src 'self'; img-src data:; base-uri 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'";
    }
}
