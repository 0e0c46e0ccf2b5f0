using Akka.Cluster;

namespace ActorCluster.Presence;

/// <summary>
/// Tracks which users of one bucket are connected, from the announcements of the nodes that have their connections.
/// </summary>
/// <remarks>
/// Not thread-safe. For each node, the announcement with the highest version counts. A node that has left the cluster,
/// or has announced nothing for <see cref="SilenceMax"/>, has no connected users.
/// </remarks>
internal sealed class PresenceDirectory
{
    /// <summary>How long an announcement is valid. Nodes repeat theirs three times in this period.</summary>
    public static readonly TimeSpan SilenceMax = TimeSpan.FromSeconds(60);

    /// <summary>
    /// How long a user stays online after their last connection closes. A client that changes nodes reconnects within
    /// this time, so its presence does not flicker.
    /// </summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(3);

    private readonly SortedDictionary<UniqueAddress, NodeUsers> _nodes = [];
    private readonly Dictionary<string, TimeSpan> _disconnectedAt = new(StringComparer.Ordinal);

    /// <summary>Whether no user is online.</summary>
    public bool IsEmpty => _disconnectedAt.Count == 0 && _nodes.Values.All(node => node.Users.Count == 0);

    /// <summary>Whether a user is online only because of <see cref="Grace"/>.</summary>
    public bool HasGracePeriods => _disconnectedAt.Count > 0;

    public IEnumerable<string> Online => _disconnectedAt.Keys.Union(_nodes.Values.SelectMany(node => node.Users));

    /// <summary>Replaces the users who are connected to a node.</summary>
    /// <returns>The users who have come online.</returns>
    public IReadOnlyList<string> ApplyAnnouncement(
        UniqueAddress node,
        long version,
        IEnumerable<string> users,
        TimeSpan now
    )
    {
        if (_nodes.TryGetValue(node, out var known) && known.Version > version)
            return [];
        var connected = users.ToHashSet(StringComparer.Ordinal);
        var cameOnline = connected.Where(user => !IsOnline(user)).ToList();
        // Keep the entry even if it has no users, so that a delayed older announcement is recognized by its version.
        _nodes[node] = new NodeUsers(version, connected, now);
        foreach (var user in connected)
            _disconnectedAt.Remove(user);
        if (known is not null)
            StartGracePeriods(known.Users, now);
        return cameOnline;
    }

    /// <summary>
    /// Forgets the nodes that are gone, and ends expired grace periods. Call it a few times a second while
    /// <see cref="HasGracePeriods"/> is true.
    /// </summary>
    /// <returns>The users who have gone offline.</returns>
    public IReadOnlyList<string> Sweep(Func<UniqueAddress, bool> isLive, TimeSpan now)
    {
        foreach (
            var (node, entry) in _nodes
                .Where(entry => !isLive(entry.Key) || now - entry.Value.AnnouncedAt > SilenceMax)
                .ToList()
        )
        {
            _nodes.Remove(node);
            StartGracePeriods(entry.Users, now);
        }
        var gone = _disconnectedAt.Where(entry => now - entry.Value >= Grace).Select(entry => entry.Key).ToList();
        foreach (var user in gone)
            _disconnectedAt.Remove(user);
        return gone;
    }

    public bool IsOnline(string user) =>
        _disconnectedAt.ContainsKey(user) || _nodes.Values.Any(entry => entry.Users.Contains(user));

    private void StartGracePeriods(IEnumerable<string> users, TimeSpan now)
    {
        foreach (var user in users)
            if (!_nodes.Values.Any(entry => entry.Users.Contains(user)))
                _disconnectedAt[user] = now;
    }

    private sealed record NodeUsers(long Version, HashSet<string> Users, TimeSpan AnnouncedAt);
}
