using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>The HTTP request that opened a WebSocket, with its credentials.</summary>
/// <param name="Context">The request, which lasts as long as the connection.</param>
/// <param name="Credentials">The credentials that the request was authenticated with.</param>
internal readonly record struct Handshake(HttpContext Context, Credentials Credentials)
{
    /// <summary>
    /// The prefix of file URLs, relative to the gateway's URL. Resolving a relative URL replaces the last segment of
    /// the base URL, so the prefix repeats that segment: for a gateway at <c>/api/chat</c> it is <c>chat/files/</c>.
    /// </summary>
    public string FileUrlPrefix =>
        Context.Request.Path.Value!.Split('/')[^1] is { Length: > 0 } last
            ? $"{Uri.EscapeDataString(last)}/files/"
            : "files/";

    /// <summary>True if the request shows no sign of a proxy between the client and this node.</summary>
    public bool IsDirect =>
        Context.Request.Host.Port == Context.Connection.LocalPort && !Context.Request.Headers.Keys.Any(IsProxyHeader);

    private static bool IsProxyHeader(string header) =>
        header.Contains("Forwarded", StringComparison.OrdinalIgnoreCase)
        || header.StartsWith("X-Original-", StringComparison.OrdinalIgnoreCase);
}
