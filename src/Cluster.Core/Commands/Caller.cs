using System.Security.Claims;
using ActorCluster.Conferences;

namespace ActorCluster.Commands;

/// <summary>Who makes a request.</summary>
/// <param name="User">The user in whose name it is made; empty if the application asks for itself.</param>
/// <param name="Principal">As the application has signed the user in; null for a call in the same process.</param>
internal sealed record Caller(string User, ClaimsPrincipal? Principal = null)
{
    /// <summary>The application's own code. Policy, rate limits and the rule for who may read a room do not apply to it.</summary>
    public bool IsTrusted => Principal is null;

    /// <summary>The application asks what the user may read.</summary>
    public bool ReadsAsUser { get; init; }

    /// <summary>The link by which the caller has come; null for a user of the application.</summary>
    public GuestLink? Guest { get; init; }

    /// <summary>The caller is an administrator of the request's room. The dispatcher sets it.</summary>
    public bool IsAdmin { get; init; }
}
