using System.Net;
using ActorCluster.Sample.SignIn;

namespace ActorCluster.Sample;

/// <summary>Who the user is without sign-in: the query says so, and only a request from this machine to <c>localhost</c> or a loopback address is believed. <c>?user=operator</c> is an admin.</summary>
internal static class SampleIdentity
{
    public const string Way = "query";

    private const string Operator = "operator";

    public static Task FromQueryOnLoopback(HttpContext context, RequestDelegate next)
    {
        if (
            context.Request.Query["user"].ToString() is not { Length: > 0 } user
            || !IsLocal(context)
            || context.User.Identity?.Name == user
        )
            return next(context);
        // A proxy on this machine would make everybody a user of this machine.
        if (ProxyHeaderOf(context) is { } header)
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            context.Response.ContentType = "text/plain; charset=utf-8";
            return context.Response.WriteAsync(
                $"?user= is believed from this machine only, and this request came through a proxy (header {header}). Connect without the proxy, or sign in.\n"
            );
        }
        context.User = Person.Of(user, isAdmin: user == Operator, Way);
        return next(context);
    }

    /// <summary>Whether whoever asks sits at this machine, as far as a request tells.</summary>
    public static bool IsAtThisMachine(HttpContext context) => IsLocal(context) && ProxyHeaderOf(context) is null;

    /// <summary>A page from elsewhere can have its own name lead to this machine, and the browser then takes this server for the page's. Only the name that it asks for tells.</summary>
    private static bool IsLocal(HttpContext context) =>
        context.Connection.RemoteIpAddress is { } from
        && IPAddress.IsLoopback(from)
        && SafeOrigin.AsksOwnMachine(context.Request);

    private static string? ProxyHeaderOf(HttpContext context) =>
        context.Request.Headers.Keys.FirstOrDefault(header =>
            header.StartsWith("X-Forwarded-", StringComparison.OrdinalIgnoreCase)
            || header.Equals("Forwarded", StringComparison.OrdinalIgnoreCase)
        );
}
