namespace ActorCluster.Sample;

/// <summary>Serves the pages and their files, so that a browser uses no outdated copy after an upgrade.</summary>
internal static class SamplePages
{
    /// <summary>The path below which the pages load their files.</summary>
    private const string Assets = "/assets";

    public static void UsePages(this WebApplication app)
    {
        app.UseDefaultFiles();
        foreach (var path in (string[])[Assets, ""])
            app.UseStaticFiles(
                new StaticFileOptions
                {
                    RequestPath = path,
                    OnPrepareResponse = file => file.Context.Response.Headers.CacheControl = "no-cache",
                }
            );
    }
}
