using System.Net;
using ActorCluster.Gateway;

namespace ActorCluster.Sample.SignIn;

/// <summary>Checks the origin and the host name of a browser's request.</summary>
internal static class SafeOrigin
{
    /// <summary>
    /// Returns whether the request comes from a page with another host or port. A request without an <c>Origin</c>
    /// header is not foreign, because browsers always send that header with a POST, and other programs do not.
    /// </summary>
    public static bool IsForeign(HttpRequest request) =>
        request.Headers.Origin.ToString() is { Length: > 0 } origin && !PageOrigin.IsAt(origin, request.Host.Value);

    /// <summary>
    /// Returns whether the browser would discard a Secure cookie, which it keeps only for HTTPS and for its own
    /// machine. An HTTPS origin also counts as HTTPS, because a proxy may have terminated TLS.
    /// </summary>
    public static bool WouldDiscardCookies(HttpRequest request) =>
        !request.IsHttps
        && !request.Headers.Origin.ToString().StartsWith("https://", StringComparison.OrdinalIgnoreCase)
        && !IsLoopbackHost(request);

    /// <summary>
    /// Returns whether the requested host is localhost or a loopback address, as opposed to a DNS name that a third
    /// party could point at this machine.
    /// </summary>
    public static bool IsLoopbackHost(HttpRequest request)
    {
        var host = request.Host.Host;
        return host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
            || host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
            || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
    }
}
