namespace ActorCluster.Sample.SignIn;

/// <summary>
/// Delays clients that fail to sign in too often. Failures are counted per source address, so that an attacker cannot
/// lock out a user at another address.
/// </summary>
internal sealed class Throttle(TimeProvider time)
{
    /// <summary>The maximum number of failures for one name from one source within <see cref="Window"/>.</summary>
    public const int NameFailuresMax = 5;

    /// <summary>
    /// The maximum number of failures from one source within <see cref="Window"/>. It is higher than the limit per
    /// name, because many users may share an address.
    /// </summary>
    public const int SourceFailuresMax = 50;

    /// <summary>The maximum number of counters that are kept in memory.</summary>
    public const int CountsMax = 10_000;
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    /// <summary>
    /// The counters, ordered by their first failure. The oldest is evicted above <see cref="CountsMax"/>. A key without
    /// a name counts all failures of its source.
    /// </summary>
    private readonly OrderedDictionary<(string Source, string? Name), (int Count, long Since)> _failures = [];
    private readonly Lock _lock = new();

    /// <summary>Returns how long the client must wait, or zero if it may try now.</summary>
    /// <param name="source">The client's address.</param>
    /// <param name="name">The account whose password is being tried; null if there is none.</param>
    public TimeSpan GetWait(string source, string? name = null)
    {
        lock (_lock)
        {
            var forSource = GetRemainingWait((source, null), SourceFailuresMax);
            var forName = name is null ? TimeSpan.Zero : GetRemainingWait((source, name), NameFailuresMax);
            return forSource > forName ? forSource : forName;
        }
    }

    public void RecordFailure(string source, string? name = null)
    {
        lock (_lock)
        {
            while (_failures.Count > 0 && time.GetElapsedTime(_failures.GetAt(0).Value.Since) >= Window)
                _failures.RemoveAt(0);
            Increment((source, null));
            if (name is not null)
                Increment((source, name));
            while (_failures.Count > CountsMax)
                _failures.RemoveAt(0);
        }
    }

    /// <summary>
    /// Clears the failures for a name after a successful sign-in, because they were probably typing errors.
    /// </summary>
    public void Forget(string source, string name)
    {
        lock (_lock)
            _failures.Remove((source, name));
    }

    private TimeSpan GetRemainingWait((string, string?) key, int max)
    {
        if (!_failures.TryGetValue(key, out var failed) || failed.Count < max)
            return TimeSpan.Zero;
        var remaining = Window - time.GetElapsedTime(failed.Since);
        return remaining > TimeSpan.Zero ? remaining : TimeSpan.Zero;
    }

    private void Increment((string, string?) key)
    {
        if (_failures.TryGetValue(key, out var failed))
            _failures[key] = (failed.Count + 1, failed.Since);
        else
            _failures.Add(key, (1, time.GetTimestamp()));
    }
}
