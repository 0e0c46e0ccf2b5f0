namespace ActorCluster.Sample.SignIn;

/// <summary>Restricts the redirect after sign-in to a path on this server, which prevents open redirects.</summary>
internal static class ReturnPath
{
    public const string Home = "/";

    /// <summary>Returns the request's sanitized parameter <c>return</c>, below the path base.</summary>
    public static string Of(HttpRequest request)
    {
        var path = Sanitize(request.Query["return"]);
        var pathBase = request.PathBase.ToUriComponent();
        return path.StartsWith($"{pathBase}/", StringComparison.Ordinal) ? path : pathBase + path;
    }

    /// <summary>
    /// Returns the path with a leading '/', or <see cref="Home"/> if it could lead to another site. Browsers treat
    /// <c>//</c> and <c>/\</c> as the start of a host, and ignore control characters.
    /// </summary>
    public static string Sanitize(string? requested)
    {
        if (
            string.IsNullOrEmpty(requested)
            || requested.Contains('\\', StringComparison.Ordinal)
            || requested.Any(char.IsControl)
        )
            return Home;
        if (requested.Split('/', '?', '#')[0].Contains(':', StringComparison.Ordinal))
            return Home; // https://…, javascript:…
        var path = requested[0] == '/' ? requested : "/" + requested;
        return path.StartsWith("//", StringComparison.Ordinal) ? Home : path;
    }
}
