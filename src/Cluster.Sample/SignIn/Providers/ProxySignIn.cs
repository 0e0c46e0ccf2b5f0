using System.Net;
using System.Net.Sockets;

namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Middleware that takes the user, the scheme and the client address from forwarded headers. It trusts those headers
/// only from the configured proxy.
/// </summary>
internal sealed class ProxySignIn(ProxyOptions proxy, bool isTrial = false)
{
    /// <summary>
    /// The prefix of the names of users whom the proxy authenticates. No other name can start with it.
    /// </summary>
    private const string UserPrefix = "@";

    /// <inheritdoc cref="SampleIdentity.IsTrial" path="/summary" />
    public bool IsTrial => isTrial;

    /// <summary>
    /// Restores the scheme that the browser used, so that the redirect URL for an OpenID provider matches the browser's
    /// URL.
    /// </summary>
    public Task ApplyForwardedScheme(HttpContext context, RequestDelegate next)
    {
        if (
            proxy.IsProxyAddress(context.Connection.RemoteIpAddress)
            && context.Request.Headers["X-Forwarded-Proto"].ToString() is "http" or "https"
        )
            context.Request.Scheme = context.Request.Headers["X-Forwarded-Proto"].ToString();
        return next(context);
    }

    /// <summary>
    /// Sets the user from the proxy's header. In requests from the proxy <c>?user=</c> is ignored, because through a
    /// proxy on this machine every user would appear to be local.
    /// </summary>
    public Task Identify(HttpContext context, RequestDelegate next)
    {
        var address = context.Connection.RemoteIpAddress;
        var user = proxy.Header.Length > 0 ? context.Request.Headers[proxy.Header].ToString().Trim() : "";
        var isFromProxy = proxy.IsProxyAddress(address);
        if (user.Length == 0)
            return isTrial && !isFromProxy ? SampleIdentity.FromQueryOnLoopback(context, next) : next(context);
        if (!isFromProxy)
            return Reject(
                context,
                $"The header {proxy.Header} is accepted only from the proxy, "
                    + $"and this request came from {address}. "
                    + "Connect through the proxy, or leave the header out; SignIn:Proxy:From names the proxy."
            );
        if (user.Length > AccountName.CharactersMax - UserPrefix.Length || user.Any(char.IsControl))
            return Reject(
                context,
                $"The proxy names a user of {user.Length} characters in {proxy.Header}; "
                    + $"{AccountName.CharactersMax - UserPrefix.Length} are allowed, and no control characters."
            );
        context.User = UserPrincipal.Create(UserPrefix + user, IsAdmin(context.Request.Headers), "proxy");
        return next(context);
    }

    /// <summary>Returns whether the request comes from this machine, and not through a proxy.</summary>
    public bool IsAtThisMachine(HttpContext context) =>
        !proxy.IsProxyAddress(context.Connection.RemoteIpAddress) && SampleIdentity.IsAtThisMachine(context);

    /// <summary>
    /// Returns the client's address as a key for throttling. An IPv6 /64 network counts as one address, because one
    /// machine can use all of it.
    /// </summary>
    public string GetThrottleKey(HttpContext context)
    {
        var address = GetClientAddress(context);
        if (address is null)
            return "";
        if (address.IsIPv4MappedToIPv6)
            address = address.MapToIPv4();
        return address.AddressFamily == AddressFamily.InterNetworkV6
            ? Convert.ToHexString(address.GetAddressBytes().AsSpan(0, 8))
            : address.ToString();
    }

    /// <summary>Returns the user agent and the client address, by which a user can tell their sessions apart.</summary>
    public (string Agent, string Address) GetDevice(HttpContext context)
    {
        var address = GetClientAddress(context);
        var agent = string.Concat(
            context.Request.Headers.UserAgent.ToString().Where(c => c is >= ' ' and <= '~').Take(300)
        );
        return (agent, $"{(address is { IsIPv4MappedToIPv6: true } ? address.MapToIPv4() : address)}");
    }

    /// <summary>
    /// Replaces the connection's remote address with the client's address, so that the gateway does not see all clients
    /// at the proxy's address. This must run after <see cref="Identify"/>, which recognises the proxy by the original
    /// remote address.
    /// </summary>
    public Task ApplyForwardedAddress(HttpContext context, RequestDelegate next)
    {
        context.Connection.RemoteIpAddress = GetClientAddress(context);
        return next(context);
    }

    private IPAddress? GetClientAddress(HttpContext context)
    {
        var address = context.Connection.RemoteIpAddress;
        // Each proxy appends its client's address to X-Forwarded-For. Walk the list from the right, and stop at the
        // first address that is not a trusted proxy's. That is the client, which could have forged the entries further
        // left.
        var forwardedFor = context
            .Request.Headers["X-Forwarded-For"]
            .ToString()
            .Split(',', StringSplitOptions.TrimEntries);
        for (var i = forwardedFor.Length - 1; i >= 0 && proxy.IsProxyAddress(address); i--)
        {
            // Some proxies include the port.
            if (!IPEndPoint.TryParse(forwardedFor[i], out var endpoint))
                break;
            address = endpoint.Address;
        }
        return address;
    }

    private bool IsAdmin(IHeaderDictionary headers) =>
        proxy.Admin is { } rule
        && headers[rule.Name]
            .ToString()
            .Split(',', StringSplitOptions.TrimEntries)
            .Contains(rule.Value, StringComparer.Ordinal);

    private static Task Reject(HttpContext context, string reason)
    {
        context.Response.StatusCode = StatusCodes.Status403Forbidden;
        context.Response.ContentType = "text/plain; charset=utf-8";
        return context.Response.WriteAsync(reason + "\n");
    }
}
