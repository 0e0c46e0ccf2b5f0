using System.Net;
using ActorCluster.Common;
using ActorCluster.Hosting;
using ActorCluster.Sample.SignIn;

namespace ActorCluster.Sample;

/// <summary>
/// Identifies a user without sign-in, from the query parameter <c>?user=</c>. The parameter is trusted only in a
/// trial, in a request from this machine to <c>localhost</c> or a loopback address. <c>?user=operator</c> is an admin.
/// </summary>
internal static class SampleIdentity
{
    public const string AuthenticationType = "query";

    public const string TrialKey = "TrustThisMachine";

    private const string Operator = "operator";

    /// <summary>
    /// Returns whether this is a trial, in which a request from this machine needs no sign-in. Elsewhere nothing is
    /// trusted, because a proxy on this machine that adds no header makes every request look local.
    /// </summary>
    /// <exception cref="ClusterStartException">The setting is neither true nor false.</exception>
    public static bool IsTrial(IConfiguration configuration, IHostEnvironment environment) =>
        configuration[TrialKey]?.Trim() is { Length: > 0 } value
            ? TypedValues.ParseBoolean(value)
                ?? throw new ClusterStartException($"{TrialKey} is '{value}'; give true or false.")
            : environment.IsDevelopment();

    public static Task FromQueryOnLoopback(HttpContext context, RequestDelegate next)
    {
        if (
            context.Request.Query["user"].ToString() is not { Length: > 0 } user
            || !IsLocal(context)
            || context.User.Identity?.Name == user
        )
            return next(context);
        // Through a proxy on this machine, every remote user would appear to be local.
        if (FindProxyHeader(context) is { } header)
        {
            context.Response.StatusCode = StatusCodes.Status403Forbidden;
            context.Response.ContentType = "text/plain; charset=utf-8";
            return context.Response.WriteAsync(
                "?user= is accepted only from this machine, and this request came through a proxy "
                    + $"(header {header}). Connect without the proxy, or sign in.\n"
            );
        }
        context.User = UserPrincipal.Create(user, isAdmin: user == Operator, AuthenticationType);
        return next(context);
    }

    /// <summary>Returns whether the request appears to come from this machine, and not through a proxy.</summary>
    public static bool IsAtThisMachine(HttpContext context) => IsLocal(context) && FindProxyHeader(context) is null;

    /// <summary>
    /// Checks the <c>Host</c> header as well as the remote address, to prevent DNS rebinding: another site can point
    /// its own name at this machine, and only the requested host name reveals that.
    /// </summary>
    private static bool IsLocal(HttpContext context) =>
        context.Connection.RemoteIpAddress is { } remote
        && IPAddress.IsLoopback(remote)
        && SafeOrigin.IsLoopbackHost(context.Request);

    private static string? FindProxyHeader(HttpContext context) =>
        context.Request.Headers.Keys.FirstOrDefault(header =>
            header.StartsWith("X-Forwarded-", StringComparison.OrdinalIgnoreCase)
            || header.Equals("Forwarded", StringComparison.OrdinalIgnoreCase)
        );
}
