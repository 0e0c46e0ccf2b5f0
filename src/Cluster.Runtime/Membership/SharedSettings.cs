using System.Collections.Immutable;

namespace ActorCluster.Membership;

/// <summary>Settings that all nodes of a cluster must share: the node that makes the cluster writes them, later ones are held to them.</summary>
internal sealed record SharedSettings(ImmutableSortedDictionary<string, string> Values)
{
    /// <summary>As the store keeps them: <c>key=value</c>, separated by semicolons.</summary>
    public override string ToString() => string.Join(';', Values.Select(v => $"{v.Key}={v.Value}"));

    /// <summary>Where this node says otherwise, in words that mend it; null for nowhere. A key that only one side knows is of another release and says nothing.</summary>
    public string? DifferenceTo(string cluster)
    {
        foreach (var pair in cluster.Split(';', StringSplitOptions.RemoveEmptyEntries))
        {
            var (key, value) = (pair[..pair.IndexOf('=', StringComparison.Ordinal)], pair[(pair.IndexOf('=', StringComparison.Ordinal) + 1)..]);
            if (Values.TryGetValue(key, out var own) && own != value) return $"{key} is {own} on this node and {value} in the cluster, where all nodes must have the same. Give this node {value}.";
        }
        return null;
    }
}
