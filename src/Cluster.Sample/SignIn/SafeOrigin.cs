using System.Net;

namespace ActorCluster.Sample.SignIn;

/// <summary>What a browser tells of the page that sends a request.</summary>
internal static class SafeOrigin
{
    /// <summary>Whether another site's page sends this. Programs name no origin; browsers always do with a POST.</summary>
    public static bool IsForeign(HttpRequest request) =>
        request.Headers.Origin.ToString() is { Length: > 0 } origin
        && !(
            Uri.TryCreate(origin, UriKind.Absolute, out var page)
            && page.Authority.Equals(request.Host.Value, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Whether the browser would throw the cookie away, which is Secure: it keeps it for pages of HTTPS and of its own machine. The page's origin counts before the connection, since a
    /// proxy may have ended HTTPS.</summary>
    public static bool LosesCookies(HttpRequest request) =>
        !request.IsHttps
        && !request.Headers.Origin.ToString().StartsWith("https://", StringComparison.OrdinalIgnoreCase)
        && !AsksOwnMachine(request);

    /// <summary>Whether the browser was told to ask its own machine: by localhost or a loopback address, not by a name of which somebody else decides where it leads.</summary>
    public static bool AsksOwnMachine(HttpRequest request)
    {
        var host = request.Host.Host;
        return host.Equals("localhost", StringComparison.OrdinalIgnoreCase)
            || host.EndsWith(".localhost", StringComparison.OrdinalIgnoreCase)
            || (IPAddress.TryParse(host, out var address) && IPAddress.IsLoopback(address));
    }
}
