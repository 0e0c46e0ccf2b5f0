namespace ActorCluster.Client;

/// <summary>Builds the URL of a host's gateway.</summary>
internal static class GatewayAddress
{
    /// <summary>Returns the base address for file URLs. It has no query.</summary>
    public static Uri ForHttp(Uri host, string path) =>
        new($"{host.Scheme}://{host.Authority}{host.AbsolutePath.TrimEnd('/')}/{path.Trim('/')}");

    /// <summary>
    /// Returns the WebSocket URL, with the host's query and the <c>user</c> parameter if one is configured.
    /// </summary>
    public static Uri ForSocket(Uri host, ClusterClientOptions options)
    {
        var parameters = GetQuery(host, options.Hosts)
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

    /// <summary>
    /// Returns the query for a host. A configured host keeps its own. A host that the server listed without a query
    /// gets the first query among the configured hosts.
    /// </summary>
    private static string GetQuery(Uri host, IReadOnlyList<Uri> configured) =>
        host.Query.Length > 0 || configured.Contains(host)
            ? host.Query
            : configured.FirstOrDefault(other => other.Query.Length > 0)?.Query ?? "";
}
