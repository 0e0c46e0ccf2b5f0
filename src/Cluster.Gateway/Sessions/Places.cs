namespace ActorCluster.Gateway;

/// <summary>Bounds what is under way at once. Thread-safe.</summary>
/// <param name="perUser">Most for one user.</param>
/// <param name="all">Most for all of them.</param>
internal sealed class Places(int perUser, int all)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _users = new(StringComparer.Ordinal);
    private int _taken;

    /// <summary>Takes a place, to be given back with <see cref="Leave"/>; false when there is none.</summary>
    public bool TryEnter(string user)
    {
        lock (_lock)
        {
            var own = _users.GetValueOrDefault(user);
            if (own >= perUser || _taken >= all)
                return false;
            _users[user] = own + 1;
            _taken++;
            return true;
        }
    }

    public void Leave(string user)
    {
        lock (_lock)
        {
            _taken--;
            if (--_users[user] == 0)
                _users.Remove(user);
        }
    }
}
