using System.Security.Claims;

namespace ActorCluster.Gateway;

/// <summary>The stored format of a sign-in, which the constructor of <see cref="ClaimsPrincipal"/> reads.</summary>
internal static class StoredPrincipal
{
    /// <summary>Writes the claims without an identity's bootstrap context, which may be an access token.</summary>
    public static void Write(BinaryWriter writer, ClaimsPrincipal principal) =>
        new ClaimsPrincipal(
            principal.Identities.Select(identity => new ClaimsIdentity(
                identity.Claims,
                identity.AuthenticationType,
                identity.NameClaimType,
                identity.RoleClaimType
            ))
        ).WriteTo(writer);
}
