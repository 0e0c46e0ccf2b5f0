using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>What the request that opened a WebSocket has said.</summary>
/// <param name="Context">The request, which lasts as long as the connection.</param>
/// <param name="Credentials">Whose it is.</param>
internal readonly record struct Handshake(HttpContext Context, Credentials Credentials)
{
    /// <summary>Addresses of files are relative to the gateway's.</summary>
    public string FilesAt =>
        Context.Request.Path.Value!.Split('/')[^1] is { Length: > 0 } last
            ? $"{Uri.EscapeDataString(last)}/files/"
            : "files/";

    /// <summary>As far as a request tells, no proxy is between the client and this node.</summary>
    public bool IsDirect =>
        Context.Request.Host.Port == Context.Connection.LocalPort && !Context.Request.Headers.Keys.Any(IsOfAProxy);

    private static bool IsOfAProxy(string header) =>
        header.Contains("Forwarded", StringComparison.OrdinalIgnoreCase)
        || header.StartsWith("X-Original-", StringComparison.OrdinalIgnoreCase);
}
