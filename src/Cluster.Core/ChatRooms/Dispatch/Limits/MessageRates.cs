namespace ActorCluster.Commands;

/// <summary>
/// A token bucket rate limiter with one bucket for each name, which is a user or a room. Thread-safe.
/// </summary>
/// <param name="perMinute">
/// The size of a bucket, and the number of tokens that it regains each minute; 0 for no limit.
/// </param>
internal sealed class MessageRates(int perMinute)
{
    private readonly Dictionary<string, Bucket> _buckets = new(StringComparer.Ordinal);
    private TimeSpan _sweptAt;

    /// <summary>Takes a token for a message, if one is available.</summary>
    /// <returns>0 on success, or else the milliseconds until a token is available.</returns>
    public int Take(string name, TimeSpan now)
    {
        if (perMinute == 0)
            return 0;
        lock (_buckets)
        {
            RemoveFullBuckets(now);
            var tokens = TokensIn(_buckets.GetValueOrDefault(name, new Bucket(perMinute, now)), now);
            if (tokens < 1)
                return (int)Math.Ceiling((1 - tokens) * 60_000 / perMinute);
            _buckets[name] = new Bucket(tokens - 1, now);
            return 0;
        }
    }

    /// <summary>Takes a token even if none is available, so the balance may become negative.</summary>
    public void Charge(string name, TimeSpan now)
    {
        lock (_buckets)
            _buckets[name] = new Bucket(
                TokensIn(_buckets.GetValueOrDefault(name, new Bucket(perMinute, now)), now) - 1,
                now
            );
    }

    /// <summary>Puts back the token of a message that was not sent after all.</summary>
    public void Refund(string name)
    {
        lock (_buckets)
        {
            if (_buckets.TryGetValue(name, out var bucket))
                _buckets[name] = bucket with { Tokens = bucket.Tokens + 1 };
        }
    }

    /// <summary>Removes full buckets once a minute. A missing bucket counts as full.</summary>
    private void RemoveFullBuckets(TimeSpan now)
    {
        if (now - _sweptAt < TimeSpan.FromMinutes(1))
            return;
        _sweptAt = now;
        foreach (var (name, _) in _buckets.Where(entry => TokensIn(entry.Value, now) >= perMinute).ToList())
            _buckets.Remove(name);
    }

    private double TokensIn(Bucket bucket, TimeSpan now) =>
        Math.Min(perMinute, bucket.Tokens + (Math.Max(0, (now - bucket.UpdatedAt).TotalMinutes) * perMinute));

    private readonly record struct Bucket(double Tokens, TimeSpan UpdatedAt);
}
