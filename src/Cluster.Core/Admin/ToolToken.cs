using System.Collections.Immutable;
using System.Globalization;
using System.Text;
using ActorCluster.Membership;

namespace ActorCluster.Admin;

/// <summary>By which the tool shows that it knows <c>Cluster:Secret</c>, without sending it. Good for one cluster and ten minutes.</summary>
internal sealed class ToolToken(ImmutableArray<string> secrets)
{
    /// <summary>In the header <c>Authorization</c>.</summary>
    public const string Scheme = "ActorCluster";

    private static readonly TimeSpan GoodFor = TimeSpan.FromMinutes(10);
    private static readonly TimeSpan ClocksDifferBy = TimeSpan.FromMinutes(2);

    private readonly TokenSeal _seal = new(secrets, "actorcluster tool token v1");

    public string Issue(string who, string cluster, DateTimeOffset now) =>
        _seal.Seal(Encoding.UTF8.GetBytes($"{cluster}\n{now.ToUnixTimeSeconds()}\n{who}"));

    /// <summary>Who it says that he is, or why it is refused.</summary>
    public (string? Who, string Refusal) Check(string token, string cluster, DateTimeOffset now)
    {
        if (
            _seal.Open(token) is not { } said
            || Encoding.UTF8.GetString(said).Split('\n', 3) is not [var of, var issued, var who]
            || !long.TryParse(issued, CultureInfo.InvariantCulture, out var at)
        )
            return (null, "The token was not signed with this cluster's Cluster:Secret.");
        if (of != cluster)
            return (null, "The token is for another cluster, or for this one before all its nodes had stopped.");
        var age = now.ToUnixTimeSeconds() - at;
        return age > GoodFor.TotalSeconds
                ? (null, "The token is older than ten minutes. Make a new one; if it is new, set the clocks.")
            : age < -ClocksDifferBy.TotalSeconds
                ? (null, "The token is from the future. Set the clocks of both machines.")
            : (who, "");
    }
}
