namespace ActorCluster.Gateway;

/// <summary>Limits the number of concurrent operations, per user and in total. Thread-safe.</summary>
/// <param name="perUser">The maximum for one user.</param>
/// <param name="total">The maximum for all users together.</param>
internal sealed class ConcurrencyLimiter(int perUser, int total)
{
    private readonly Lock _lock = new();
    private readonly Dictionary<string, int> _takenByUser = new(StringComparer.Ordinal);
    private int _taken;

    /// <summary>Takes a slot, which must be released with <see cref="Leave"/>. Returns false if none is free.</summary>
    public bool TryEnter(string user)
    {
        lock (_lock)
        {
            var takenByUser = _takenByUser.GetValueOrDefault(user);
            if (takenByUser >= perUser || _taken >= total)
                return false;
            _takenByUser[user] = takenByUser + 1;
            _taken++;
            return true;
        }
    }

    public void Leave(string user)
    {
        lock (_lock)
        {
            _taken--;
            if (--_takenByUser[user] == 0)
                _takenByUser.Remove(user);
        }
    }
}
