using Akka.Cluster;

namespace ActorCluster.Presence;

/// <summary>Who of one group of users is connected, as the nodes that hold the connections say.</summary>
/// <remarks>Not thread-safe. Of each node the higher version wins; a node that is gone, or silent for too long, has nobody.</remarks>
internal sealed class PresenceDirectory
{
    /// <summary>Nodes repeat what they hold three times in this time.</summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(60);

    /// <summary>So long whoever has lost his last connection still counts as connected: a client that changes the node is there again by then, and nobody sees it flicker.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    private readonly SortedDictionary<UniqueAddress, Holding> _nodes = [];
    private readonly Dictionary<string, TimeSpan> _lost = new(StringComparer.Ordinal);

    /// <summary>Nobody counts as connected.</summary>
    public bool HasNobody => _lost.Count == 0 && _nodes.Values.All(node => node.Users.Count == 0);

    /// <summary>Takes what a node holds, in place of what it held before.</summary>
    /// <returns>Users who are connected now and were not before.</returns>
    public IReadOnlyList<string> Announced(UniqueAddress node, long version, IEnumerable<string> users, TimeSpan now)
    {
        if (_nodes.TryGetValue(node, out var known) && known.Version > version)
            return [];
        var after = users.ToHashSet(StringComparer.Ordinal);
        var come = after.Where(user => !IsOnline(user)).ToList();
        // Also when it has nobody left: an announcement of before that comes late is known by the version.
        _nodes[node] = new Holding(version, after, now);
        foreach (var user in after)
            _lost.Remove(user);
        if (known is not null)
            Lose(known.Users, now);
        return come;
    }

    /// <summary>Forgets nodes that are gone. To be called some times a second.</summary>
    /// <returns>Users who are connected no more.</returns>
    public IReadOnlyList<string> Gone(Func<UniqueAddress, bool> isLive, TimeSpan now)
    {
        foreach (var (node, holding) in _nodes.Where(n => !isLive(n.Key) || now - n.Value.At > SilenceMax).ToList())
        {
            _nodes.Remove(node);
            Lose(holding.Users, now);
        }
        var gone = _lost.Where(l => now - l.Value >= Grace).Select(l => l.Key).ToList();
        foreach (var user in gone)
            _lost.Remove(user);
        return gone;
    }

    public bool IsOnline(string user) => _lost.ContainsKey(user) || _nodes.Values.Any(n => n.Users.Contains(user));

    /// <summary>Nodes that hold a user connected.</summary>
    public IEnumerable<UniqueAddress> NodesOf(string user) =>
        _nodes.Where(n => n.Value.Users.Contains(user)).Select(n => n.Key);

    private void Lose(IEnumerable<string> users, TimeSpan now)
    {
        foreach (var user in users)
            if (!_nodes.Values.Any(n => n.Users.Contains(user)))
                _lost[user] = now;
    }

    private sealed record Holding(long Version, HashSet<string> Users, TimeSpan At);
}
