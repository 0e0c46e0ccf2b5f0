namespace ActorCluster.Commands;

/// <summary>How much each user says, or how much is said in each room: so many messages at once, and as many again in each minute. Thread-safe.</summary>
/// <param name="perMinute">0: no limit.</param>
internal sealed class MessageRates(int perMinute)
{
    private readonly Dictionary<string, Allowance> _spent = new(StringComparer.Ordinal);
    private TimeSpan _tidiedAt;

    /// <summary>Counts a message.</summary>
    /// <returns>0, or after how many milliseconds it may be sent again: then it does not count.</returns>
    public int Take(string name, TimeSpan now)
    {
        if (perMinute == 0)
            return 0;
        lock (_spent)
        {
            Tidy(now);
            var left = LeftOf(_spent.GetValueOrDefault(name, new Allowance(perMinute, now)), now);
            if (left < 1)
                return (int)Math.Ceiling((1 - left) * 60_000 / perMinute);
            _spent[name] = new Allowance(left - 1, now);
            return 0;
        }
    }

    /// <summary>Counts a message, even beyond the limit.</summary>
    public void Charge(string name, TimeSpan now)
    {
        lock (_spent)
            _spent[name] = new Allowance(
                LeftOf(_spent.GetValueOrDefault(name, new Allowance(perMinute, now)), now) - 1,
                now
            );
    }

    /// <summary>What was counted was not sent after all.</summary>
    public void GiveBack(string name)
    {
        lock (_spent)
        {
            if (_spent.TryGetValue(name, out var allowance))
                _spent[name] = allowance with { Left = allowance.Left + 1 };
        }
    }

    /// <summary>Whoever has all of it again is as one who has said nothing.</summary>
    private void Tidy(TimeSpan now)
    {
        if (now - _tidiedAt < TimeSpan.FromMinutes(1))
            return;
        _tidiedAt = now;
        foreach (var (name, _) in _spent.Where(s => LeftOf(s.Value, now) >= perMinute).ToList())
            _spent.Remove(name);
    }

    private double LeftOf(Allowance allowance, TimeSpan now) =>
        Math.Min(perMinute, allowance.Left + ((now - allowance.At).TotalMinutes * perMinute));

    private readonly record struct Allowance(double Left, TimeSpan At);
}
