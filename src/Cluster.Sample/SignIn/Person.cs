using System.Security.Claims;

namespace ActorCluster.Sample.SignIn;

/// <summary>Somebody who is signed in, in whatever way.</summary>
internal static class Person
{
    public const string User = "user";

    /// <summary>Has the routes of operators, and makes accounts.</summary>
    public const string Admin = "admin";

    /// <param name="name">Under which the cluster knows him.</param>
    /// <param name="isAdmin">Whether he has the role <see cref="Admin"/> as well.</param>
    /// <param name="way">How he was signed in.</param>
    /// <param name="session">The id of the session that a cookie is to stand for; null for none.</param>
    public static ClaimsPrincipal Of(string name, bool isAdmin, string way, string? session = null)
    {
        var identity = new ClaimsIdentity([new Claim(ClaimTypes.Name, name), new Claim(ClaimTypes.Role, User)], way);
        if (isAdmin)
            identity.AddClaim(new Claim(ClaimTypes.Role, Admin));
        if (session is not null)
            identity.AddClaim(new Claim(SessionCheck.Claim, session));
        return new ClaimsPrincipal(identity);
    }
}
