namespace ActorCluster.Gateway;

/// <summary>Compares a request's <c>Origin</c> header with its host.</summary>
internal static class PageOrigin
{
    /// <summary>Browsers send an internationalized name in ASCII, but ASP.NET Core decodes the host.</summary>
    public static bool IsAt(string origin, string? host) =>
        Uri.TryCreate(origin, UriKind.Absolute, out var page)
        && Uri.TryCreate($"{page.Scheme}://{host}", UriKind.Absolute, out var server)
        && page.IdnHost == server.IdnHost
        && page.Port == server.Port;
}
