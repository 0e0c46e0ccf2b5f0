using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Sample.SignIn;

/// <summary>Believes the configured proxy, and nobody else, about the user and the connection behind it.</summary>
internal sealed class ProxySignIn(ProxyOptions proxy)
{
    /// <summary>Before the names of people whom the proxy signs in: no other name begins so.</summary>
    private const string Mark = "@";

    /// <summary>Lets the request be as the browser sent it: the URLs to which an OpenID provider leads back must be those of the browser.</summary>
    public Task SeeThrough(HttpContext context, RequestDelegate next)
    {
        if (
            proxy.IsAt(context.Connection.RemoteIpAddress)
            && context.Request.Headers["X-Forwarded-Proto"].ToString() is "http" or "https"
        )
            context.Request.Scheme = context.Request.Headers["X-Forwarded-Proto"].ToString();
        return next(context);
    }

    /// <summary>Takes the user whom the proxy names. From there <c>?user=</c> is passed over: behind a proxy on this machine, everybody would be a user of this machine.</summary>
    public Task Identify(HttpContext context, RequestDelegate next)
    {
        var from = context.Connection.RemoteIpAddress;
        var user = proxy.Header.Length > 0 ? context.Request.Headers[proxy.Header].ToString().Trim() : "";
        if (!proxy.IsAt(from))
            return user.Length == 0
                ? SampleIdentity.FromQueryOnLoopback(context, next)
                : Refuse(
                    context,
                    $"The header {proxy.Header} is believed from the proxy alone, and this request came from {from}. Connect through the proxy, or leave the header out; SignIn:Proxy:From names the proxy."
                );
        if (user.Length == 0)
            return next(context);
        if (user.Length > AccountName.CharactersMax - Mark.Length || user.Any(char.IsControl))
            return Refuse(
                context,
                $"The proxy names a user of {user.Length} characters in {proxy.Header}; {AccountName.CharactersMax - Mark.Length} are allowed, and no control characters."
            );
        context.User = Person.Of(Mark + user, IsAdmin(context.Request.Headers), "proxy");
        return next(context);
    }

    /// <summary>Whether whoever asks sits at this machine, with no proxy between.</summary>
    public bool IsAtThisMachine(HttpContext context) =>
        !proxy.IsAt(context.Connection.RemoteIpAddress) && SampleIdentity.IsAtThisMachine(context);

    /// <summary>Where a request comes from, to tell people apart: behind the proxy by what it says. A network of IPv6 counts as one address, since one machine has all of it.</summary>
    public string SourceOf(HttpContext context)
    {
        var from = BrowserOf(context);
        if (from is null)
            return "";
        if (from.IsIPv4MappedToIPv6)
            from = from.MapToIPv4();
        return from.AddressFamily == AddressFamily.InterNetworkV6
            ? Convert.ToHexString(from.GetAddressBytes().AsSpan(0, 8))
            : from.ToString();
    }

    /// <summary>What tells a user's sessions apart.</summary>
    public (string Agent, string Address) DeviceOf(HttpContext context)
    {
        var from = BrowserOf(context);
        var agent = string.Concat(
            context.Request.Headers.UserAgent.ToString().Where(c => c is >= ' ' and <= '~').Take(300)
        );
        return (agent, $"{(from is { IsIPv4MappedToIPv6: true } ? from.MapToIPv4() : from)}");
    }

    /// <summary>Lets the gateway see the browser's address. It comes after sign-in, which must see the proxy's.</summary>
    public Task ShowBrowser(HttpContext context, RequestDelegate next)
    {
        context.Connection.RemoteIpAddress = BrowserOf(context);
        return next(context);
    }

    private IPAddress? BrowserOf(HttpContext context)
    {
        var from = context.Connection.RemoteIpAddress;
        // Each proxy adds at the right whom it was asked by. What stands left of the first that is not ours, anybody may have written.
        var said = context.Request.Headers["X-Forwarded-For"].ToString().Split(',', StringSplitOptions.TrimEntries);
        for (var i = said.Length - 1; i >= 0 && proxy.IsAt(from) && IPEndPoint.TryParse(said[i], out var behind); i--)
            from = behind.Address; // Some add the port.
        return from;
    }

    private bool IsAdmin(IHeaderDictionary headers) =>
        proxy.Admin is { } rule
        && headers[rule.Name]
            .ToString()
            .Split(',', StringSplitOptions.TrimEntries)
            .Contains(rule.Value, StringComparer.Ordinal);

    private static Task Refuse(HttpContext context, string reason)
    {
        context.Response.StatusCode = StatusCodes.Status403Forbidden;
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(reason + "\n");
    }
}
