using System.Collections.Concurrent;

namespace ActorCluster.Gateway;

/// <summary>
/// Remembers for five minutes what this node has stored or checked for a user, so that it need not ask the database
/// again. Thread-safe.
/// </summary>
internal sealed class RecentValues(TimeProvider time)
{
    public static readonly TimeSpan Lifetime = TimeSpan.FromMinutes(5);

    private const int UsersMax = 20_000;

    private readonly ConcurrentDictionary<string, (string Value, long At)> _values = new(StringComparer.Ordinal);

    public bool Has(string user, string value = "") =>
        _values.TryGetValue(user, out var last) && last.Value == value && time.GetElapsedTime(last.At) < Lifetime;

    public void Set(string user, string value = "")
    {
        if (_values.Count >= UsersMax)
            _values.Clear();
        _values[user] = (value, time.GetTimestamp());
    }

    public void Forget(string user) => _values.TryRemove(user, out _);
}
