using System.Security.Claims;
using ActorCluster.Conferences;

namespace ActorCluster.Commands;

/// <summary>The originator of a request: a signed-in client, or the application's own code.</summary>
/// <param name="User">The user on whose behalf the request is made; empty if the application acts for itself.</param>
/// <param name="Principal">The signed-in user; null for an in-process call.</param>
internal sealed record Caller(string User, ClaimsPrincipal? Principal = null)
{
    /// <summary>
    /// Whether the caller is the application's own code, which is exempt from the policy, the rate limits and the rule
    /// for who may read a room.
    /// </summary>
    public bool IsTrusted => Principal is null;

    /// <summary>Whether a trusted caller wants the result limited to what <see cref="User"/> may read.</summary>
    public bool ReadsAsUser { get; init; }

    /// <summary>The guest link with which the caller connected; null for a user of the application.</summary>
    public GuestLink? Guest { get; init; }

    /// <summary>
    /// Whether the caller is an administrator of the request's room. <see cref="CommandDispatcher"/> sets it.
    /// </summary>
    public bool IsAdmin { get; init; }
}
