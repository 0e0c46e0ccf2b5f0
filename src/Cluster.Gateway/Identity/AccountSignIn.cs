using System.Security.Claims;
using Microsoft.AspNetCore.Authentication;
using Microsoft.AspNetCore.Identity;

namespace ActorCluster.Gateway;

/// <summary>A sign-in by ASP.NET Core Identity.</summary>
/// <param name="User">The account's id.</param>
/// <param name="Stamp">The account's security stamp at the time of the sign-in.</param>
/// <param name="Session">Identifies a browser's cookie across renewals; null for a bearer token.</param>
internal sealed record AccountSignIn(string User, string? Stamp, string? Session)
{
    /// <summary>The name of the ticket's property, and of the claim that is made from it for each request.</summary>
    public const string SessionKey = "actorcluster:session";

    /// <summary>Returns null unless Identity has made the principal, or it comes from Identity's cookie.</summary>
    public static AccountSignIn? Of(ClaimsPrincipal principal, IdentityOptions options) =>
        (
            principal.Identities.FirstOrDefault(one => one.AuthenticationType == IdentityConstants.ApplicationScheme)
            ?? principal.FindFirst(SessionKey)?.Subject
        )
            is { } identity
        && identity.FindFirst(options.ClaimsIdentity.UserIdClaimType) is { } user
            ? new(
                user.Value,
                identity.FindFirst(options.ClaimsIdentity.SecurityStampClaimType)?.Value,
                principal.FindFirst(SessionKey)?.Value
            )
            : null;

    /// <summary>Returns a copy of a cookie's principal that names the cookie's session.</summary>
    public static ClaimsPrincipal WithSession(ClaimsPrincipal principal, AuthenticationProperties properties)
    {
        var copy = new ClaimsPrincipal(principal.Identities.Select(identity => identity.Clone()));
        var first = copy.Identities.First();
        first.TryRemoveClaim(first.FindFirst(SessionKey));

        // Cookies from before the application's AddClusterAccounts share one session.
        first.AddClaim(new(SessionKey, properties.GetString(SessionKey) ?? ""));
        return copy;
    }
}
