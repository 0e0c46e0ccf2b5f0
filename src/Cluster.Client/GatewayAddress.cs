namespace ActorCluster.Client;

/// <summary>Builds the URL of a host's gateway.</summary>
internal static class GatewayAddress
{
    /// <summary>The address to which the URLs of files are relative. It has no query.</summary>
    public static Uri ForHttp(Uri host, string path) =>
        new($"{host.Scheme}://{host.Authority}{host.AbsolutePath.TrimEnd('/')}/{path.Trim('/')}");

    public static Uri ForSocket(Uri host, ClusterClientOptions options)
    {
        var parameters = QueryOf(host, options.Hosts)
            .TrimStart('?')
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .ToList();
        if (options.User is { } user)
        {
            parameters.RemoveAll(parameter => parameter.StartsWith("user=", StringComparison.Ordinal));
            parameters.Add("user=" + Uri.EscapeDataString(user));
        }
        var query = parameters.Count > 0 ? "?" + string.Join('&', parameters) : "";
        var scheme = host.Scheme == Uri.UriSchemeHttps ? "wss" : "ws";
        return new Uri($"{scheme}://{host.Authority}{ForHttp(host, options.Path).AbsolutePath}{query}");
    }

    /// <summary>A given host keeps its query. A host that the server named without one gets the first query that was given.</summary>
    private static string QueryOf(Uri host, IReadOnlyList<Uri> given) =>
        host.Query.Length > 0 || given.Contains(host)
            ? host.Query
            : given.FirstOrDefault(other => other.Query.Length > 0)?.Query ?? "";
}
