namespace ActorCluster.Gateway;

/// <summary>Counts each user's connections of all transports against <c>Limits:UserConnections</c>. Thread-safe.</summary>
/// <param name="max">The limit; 0 for none.</param>
internal sealed class UserSlots(int max)
{
    private readonly Dictionary<string, int> _taken = new(StringComparer.Ordinal);

    public string FullMessage =>
        $"This user has {max} connections to this node, which is the limit (Cluster:Limits:UserConnections); "
        + "close some, or try the next host.";

    /// <summary>Takes a slot, which must be released with <see cref="Leave"/>. Returns false if none is free.</summary>
    public bool TryEnter(string user)
    {
        if (max == 0)
            return true;
        lock (_taken)
        {
            var taken = _taken.GetValueOrDefault(user);
            if (taken < max)
                _taken[user] = taken + 1;
            return taken < max;
        }
    }

    public void Leave(string user)
    {
        if (max == 0)
            return;
        lock (_taken)
        {
            if (--_taken[user] == 0)
                _taken.Remove(user);
        }
    }
}
