using System.Collections.Immutable;

namespace ActorCluster.Membership;

/// <summary>
/// Settings that all nodes must agree on. The node that bootstraps the cluster stores them, and later nodes must match.
/// </summary>
internal sealed record SharedSettings(ImmutableSortedDictionary<string, string> Values)
{
    /// <summary>The stored format: <c>key=value</c>, separated by semicolons.</summary>
    public override string ToString() => string.Join(';', Values.Select(v => $"{v.Key}={v.Value}"));

    /// <summary>
    /// Describes the first setting in which this node differs from the cluster's stored settings, with the fix; null if
    /// there is none. A key that only one of them has belongs to another release, and is ignored.
    /// </summary>
    public string? DifferenceTo(string storedSettings)
    {
        foreach (var pair in storedSettings.Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            var separator = pair.IndexOf('=', StringComparison.Ordinal);
            var key = pair[..separator];
            var value = pair[(separator + 1)..];
            if (Values.TryGetValue(key, out var own) && own != value)
                return $"{key} is {own} on this node and {value} in the cluster, "
                    + $"but all nodes must have the same value. Give this node {value}.";
        }
        return null;
    }
}
