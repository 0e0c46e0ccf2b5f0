using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Admin;

/// <summary>
/// Issues and validates the tokens by which the command-line tool proves that it knows <c>Cluster:Secret</c> without
/// sending it. A token is valid for one cluster and ten minutes.
/// </summary>
internal sealed class ToolToken(ImmutableArray<string> secrets)
{
    /// <summary>The scheme of these tokens in the <c>Authorization</c> header.</summary>
    public const string Scheme = "ActorCluster";

    private static readonly TimeSpan s_lifetime = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan s_clockSkewMax = TimeSpan.FromMinutes(2);

    private readonly TokenSeal _seal = new(secrets, "actorcluster tool token v1");

    public string Issue(string who, string cluster, DateTimeOffset now) =>
        _seal.Seal(Encoding.UTF8.GetBytes($"{cluster}\n{now.ToUnixTimeSeconds()}\n{who}"));

    /// <summary>
    /// Returns the operator's name that a valid token states. Otherwise the name is null, and the reason for the
    /// rejection is returned.
    /// </summary>
    public (string? Who, string RejectionReason) Check(string token, string cluster, DateTimeOffset now)
    {
        if (
            _seal.Open(token) is not { } payload
            || Encoding.UTF8.GetString(payload).Split('\n', 3) is not [var tokenCluster, var issued, var who]
            || !long.TryParse(issued, CultureInfo.InvariantCulture, out var issuedAt)
        )
            return (null, "The token was not signed with this cluster's Cluster:Secret.");
        if (tokenCluster != cluster)
            return (
                null,
                "The token is for another cluster, or was issued before all nodes of this cluster restarted."
            );
        var age = now.ToUnixTimeSeconds() - issuedAt;
        if (age > s_lifetime.TotalSeconds)
            return (null, "The token is older than ten minutes. Make a new one; if it is new, synchronize the clocks.");
        if (age < -s_clockSkewMax.TotalSeconds)
            return (null, "The token is from the future. Synchronize the clocks of both machines.");
        return (who, "");
    }
}
