namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Builds a cookie that all nodes under one domain share. For any other host name, such as localhost, the cookie
/// applies to that host only, because browsers silently drop a cookie for a different domain.
/// </summary>
internal sealed class SharedCookie(string domain) : CookieBuilder
{
    public override CookieOptions Build(HttpContext context, DateTimeOffset expiresFrom)
    {
        var cookie = base.Build(context, expiresFrom);
        var host = context.Request.Host.Host;
        if (domain.Length > 0 && ("." + host).EndsWith("." + domain, StringComparison.OrdinalIgnoreCase))
            cookie.Domain = domain;
        return cookie;
    }
}
