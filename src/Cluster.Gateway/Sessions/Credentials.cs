using System.Globalization;
using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Http;

namespace ActorCluster.Gateway;

/// <summary>Who a connection belongs to, and for how long.</summary>
/// <param name="Principal">As the application has signed the user in.</param>
/// <param name="ExpiresAt">Null if the credentials do not say.</param>
internal sealed record Credentials(ClaimsPrincipal Principal, DateTimeOffset? ExpiresAt = null)
{
    /// <summary>The sign-in that the connection came by; null if the application names none.</summary>
    public string? Session => (Principal.FindFirst("sid") ?? Principal.FindFirst(ClaimTypes.Sid))?.Value;

    /// <summary>Cookies and bearer tokens report their expiry with the result of authentication. Other handlers may only have a claim <c>exp</c>.</summary>
    public static Credentials Of(HttpContext context) =>
        new(context.User, context.Features.Get<IAuthenticateResultFeature>()?.AuthenticateResult?.Properties?.ExpiresUtc ?? ExpiryOf(context.User));

    private static DateTimeOffset? ExpiryOf(ClaimsPrincipal user) =>
        long.TryParse(user.FindFirst("exp")?.Value, NumberStyles.None, CultureInfo.InvariantCulture, out var seconds)
        && seconds <= DateTimeOffset.MaxValue.ToUnixTimeSeconds()
            ? DateTimeOffset.FromUnixTimeSeconds(seconds)
            : null;
}
