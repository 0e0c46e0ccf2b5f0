namespace ActorCluster.Hosting;

/// <summary>The default of <c>Cluster:Node:Clients</c>: where the web server listens, as far as its settings say.</summary>
internal static class ListenUrl
{
    /// <summary>Empty if no address is known that clients of other nodes could reach.</summary>
    /// <param name="urls">The web server's setting <c>urls</c>; the first one counts.</param>
    /// <param name="linkHost">The address at which other nodes reach this one; null if the application runs the cluster.</param>
    public static string Of(string? urls, string? linkHost)
    {
        var first = (urls ?? "").Split(';')[0].Trim();
        foreach (var any in (string[])["://*", "://+", "://[::]"])
            first = first.Replace(any, "://0.0.0.0", StringComparison.Ordinal);
        if (!NodeOptions.IsWebUrl(first) || new Uri(first) is not { Port: > 0, AbsolutePath: "/" } url)
            return "";
        if (url.Host != "0.0.0.0" && !url.IsLoopback)
            return url.GetLeftPart(UriPartial.Authority);
        if (linkHost is null)
            return "";
        var reached = new UriBuilder(url) { Host = linkHost }.Uri;
        return !url.IsLoopback ? reached.GetLeftPart(UriPartial.Authority)
            : reached.IsLoopback ? url.GetLeftPart(UriPartial.Authority)
            : "";
    }
}
