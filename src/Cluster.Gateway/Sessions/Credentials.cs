using System.Globalization;
using System.Security.Claims;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Rooms;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>Who a connection belongs to, and for how long.</summary>
/// <param name="Principal">As the application has signed the user in.</param>
/// <param name="ExpiresAt">Null if the credentials do not say.</param>
internal sealed record Credentials(ClaimsPrincipal Principal, DateTimeOffset? ExpiresAt = null)
{
    private const string ShortType = "http://schemas.xmlsoap.org/ws/2005/05/identity/claimproperties/ShortTypeName";

    /// <summary>The user id; null if the principal has none that a user can have.</summary>
    public string? User { get; init; }

    /// <summary>Null for a user of the application.</summary>
    public GuestLink? Guest { get; init; }

    /// <summary>Null if there is none, or if it is the id.</summary>
    public string? DisplayName { get; private init; }

    /// <summary>Why <see cref="User"/> is null, and the fix.</summary>
    public string Fault { get; private init; } = "";

    /// <summary>The sign-in that the connection came by; null if the application names none.</summary>
    public string? Session => (Principal.FindFirst("sid") ?? Principal.FindFirst(ClaimTypes.Sid))?.Value;

    /// <summary>Cookies and bearer tokens report their expiry with the result of authentication. Other handlers may only have a claim <c>exp</c>.</summary>
    public static Credentials Of(HttpContext context, ClusterGatewayOptions options)
    {
        var principal = context.User;
        var expiry = context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Properties?.ExpiresUtc
            ?? ExpiryOf(principal);
        var user = options.UserIdClaim is { } claim
            ? ValueOf(principal, claim)
            : principal.Identity?.Name ?? ValueOf(principal, "sub");
        if (user is null || !ChatNames.IsUser(user))
            return new(principal, expiry) { Fault = FaultOf(context, options) };
        var name = options.DisplayNameClaim ?? (user == principal.Identity?.Name ? "" : "name");
        var shown = name.Length > 0 && ValueOf(principal, name) is { } value ? DisplayNames.Clean(value) : "";
        return new(principal, expiry) { User = user, DisplayName = shown.Length == 0 || shown == user ? null : shown };
    }

    /// <summary>Only if there is a <see cref="User"/>.</summary>
    public Caller ToCaller() => new(User!, Principal) { Guest = Guest };

    public static Credentials Rejected(string fault) => new(new ClaimsPrincipal()) { Fault = fault };

    /// <summary>For a request that authentication or authorization has turned away. It never quotes the token.</summary>
    public static string WhyRejected(HttpRequest request) =>
        request.Headers.Authorization.Count > 0
            ? "The access token was not accepted: it has expired, or is not for this server. Get a new one."
            : "The request names no user of 1 to 64 characters; sign in first.";

    private static string FaultOf(HttpContext context, ClusterGatewayOptions options) =>
        context.User.Identity?.IsAuthenticated == true
            ? $"The sign-in has no user id of 1 to 64 characters in '{options.UserIdClaim ?? "Identity.Name' or 'sub"}'; "
                + "sign in with one, or set UserIdClaim in AddClusterGateway."
            : WhyRejected(context.Request);

    private static string? ValueOf(ClaimsPrincipal principal, string type)
    {
        var mapped = type switch
        {
            "sub" => ClaimTypes.NameIdentifier,
            "name" => ClaimTypes.Name,
            "email" => ClaimTypes.Email,
            _ => null,
        };
        return (
            principal.FindFirst(type)
            ?? principal.FindFirst(claim =>
                claim.Properties.TryGetValue(ShortType, out var original) && original == type
            )
            ?? principal.FindFirst(claim => claim.Type == mapped)
        )?.Value;
    }

    private static DateTimeOffset? ExpiryOf(ClaimsPrincipal user) =>
        long.TryParse(user.FindFirst("exp")?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
        && seconds <= DateTimeOffset.MaxValue.ToUnixTimeSeconds()
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
