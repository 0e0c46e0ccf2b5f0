using System.Security.Claims;

namespace ActorCluster.Sample.SignIn;

/// <summary>Defines the roles, and creates the principal of a signed-in user for every sign-in method.</summary>
internal static class UserPrincipal
{
    public const string UserRole = "user";

    /// <summary>
    /// The role that may manage accounts and operate the cluster, for example in the control centre (see
    /// <see cref="OperatorSetup"/>).
    /// </summary>
    public const string AdminRole = "admin";

    /// <summary>Creates the principal.</summary>
    /// <param name="name">The user's id in the cluster.</param>
    /// <param name="isAdmin">Whether the user also has the role <see cref="AdminRole"/>.</param>
    /// <param name="method">The sign-in method, which becomes the authentication type.</param>
    /// <param name="session">The id of the session to store in the cookie; null for none.</param>
    public static ClaimsPrincipal Create(string name, bool isAdmin, string method, string? session = null)
    {
        var identity = new ClaimsIdentity(
            [new Claim(ClaimTypes.Name, name), new Claim(ClaimTypes.Role, UserRole)],
            method
        );
        if (isAdmin)
            identity.AddClaim(new Claim(ClaimTypes.Role, AdminRole));
        if (session is not null)
            identity.AddClaim(new Claim(SessionCheck.Claim, session));
        return new ClaimsPrincipal(identity);
    }
}
