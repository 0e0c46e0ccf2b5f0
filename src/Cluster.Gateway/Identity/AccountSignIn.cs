using System.Security.Claims;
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

    /// <summary>Returns null for a principal of another authentication scheme.</summary>
    public static AccountSignIn? Of(ClaimsPrincipal principal, IdentityOptions options) =>
        principal.Identities.FirstOrDefault(one => one.AuthenticationType == IdentityConstants.ApplicationScheme)
            is { } identity
        && identity.FindFirst(options.ClaimsIdentity.UserIdClaimType) is { } user
            ? new(
                user.Value,
                identity.FindFirst(options.ClaimsIdentity.SecurityStampClaimType)?.Value,
                principal.FindFirst(SessionKey)?.Value
            )
            : null;
}
