namespace ActorCluster.Gateway;

/// <summary>The users whose profiles a connection has asked for, and of whose change it has not been told yet. Thread-safe.</summary>
internal sealed class DescribedUsers
{
    /// <summary>It remembers the last so many at least, and twice as many at most.</summary>
    public const int Remembered = 1_000;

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
                if (!_recent.Add(user) || _recent.Count < Remembered)
                    continue;
                _older = _recent;
                _recent = [];
            }
        }
    }

    /// <summary>Returns those of the users that it has, and forgets them.</summary>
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
