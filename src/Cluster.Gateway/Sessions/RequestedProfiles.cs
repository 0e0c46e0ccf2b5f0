namespace ActorCluster.Gateway;

/// <summary>
/// Tracks the users whose profiles a connection has requested, so that it can be notified once when a profile changes.
/// Thread-safe.
/// </summary>
internal sealed class RequestedProfiles
{
    /// <summary>
    /// The capacity of each of the two sets. When the recent set is full, it replaces the older one. So at least this
    /// many recent users are remembered, and at most twice as many.
    /// </summary>
    public const int GenerationSize = 1_000;

    private readonly Lock _lock = new();
    private HashSet<string> _recent = [];
    private HashSet<string> _older = [];

    public void Add(IEnumerable<string> users)
    {
        lock (_lock)
        {
            foreach (var user in users)
            {
                _older.Remove(user);
                if (!_recent.Add(user) || _recent.Count < GenerationSize)
                    continue;
                _older = _recent;
                _recent = [];
            }
        }
    }

    /// <summary>Removes and returns the tracked users that are in <paramref name="changed"/>.</summary>
    public List<string> Take(IReadOnlySet<string> changed)
    {
        lock (_lock)
        {
            var candidates =
                changed.Count <= _recent.Count + _older.Count
                    ? changed
                    : _recent.Concat(_older).Where(changed.Contains);
            return [.. candidates.ToList().Where(user => _recent.Remove(user) || _older.Remove(user))];
        }
    }
}
