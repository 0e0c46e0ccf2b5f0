using ActorCluster.Hosting;

namespace ActorCluster.Commands;

/// <summary>
/// Derives the default of <c>Cluster:Node:Clients</c> from the address on which the web server is configured to listen.
/// </summary>
internal static class ListenUrl
{
    /// <summary>
    /// Returns the URL, or an empty string if no address is known that the clients of other nodes could reach.
    /// </summary>
    /// <param name="urls">The web server's <c>urls</c> setting. Only the first URL is used.</param>
    /// <param name="linkHost">
    /// The address at which other nodes reach this one; null if the application configures Akka.Cluster itself.
    /// </param>
    public static string Derive(string? urls, string? linkHost)
    {
        var first = (urls ?? "").Split(';')[0].Trim();
        foreach (var wildcard in (string[])["://*", "://+", "://[::]"])
            first = first.Replace(wildcard, "://0.0.0.0", StringComparison.Ordinal);
        if (!NodeOptions.IsWebUrl(first) || new Uri(first) is not { Port: > 0, AbsolutePath: "/" } url)
            return "";
        if (url.Host != "0.0.0.0" && !url.IsLoopback)
            return url.GetLeftPart(UriPartial.Authority);
        if (linkHost is null)
            return "";
        var urlAtLinkHost = new UriBuilder(url) { Host = linkHost }.Uri;
        if (!url.IsLoopback)
            return urlAtLinkHost.GetLeftPart(UriPartial.Authority);

        // A loopback listener is useful only if the nodes also reach each other over loopback.
        return urlAtLinkHost.IsLoopback ? url.GetLeftPart(UriPartial.Authority) : "";
    }
}
