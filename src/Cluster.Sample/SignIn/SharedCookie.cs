namespace ActorCluster.Sample.SignIn;

/// <summary>A cookie for all nodes whose names are below a domain. At another name, such as localhost, it is for that one: browsers drop a cookie of a foreign domain without a word.</summary>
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
