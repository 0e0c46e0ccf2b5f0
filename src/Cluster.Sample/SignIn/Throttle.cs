namespace ActorCluster.Sample.SignIn;

/// <summary>Makes whoever fails too often wait. Failures count where they come from, so that nobody keeps somebody elsewhere out of his account.</summary>
internal sealed class Throttle(TimeProvider time)
{
    /// <summary>Failures for one name from one source within <see cref="Window"/>.</summary>
    public const int NameFailuresMax = 5;

    /// <summary>Failures from one source within <see cref="Window"/>. More than for a name: many people may share an address.</summary>
    public const int SourceFailuresMax = 50;

    public const int CountsMax = 10_000;
    public static readonly TimeSpan Window = TimeSpan.FromMinutes(1);

    /// <summary>By age of the first failure: the oldest goes when there is no room. Without a name, it is the count of the source.</summary>
    private readonly OrderedDictionary<(string Source, string? Name), (int Count, long Since)> _failures = [];
    private readonly Lock _lock = new();

    /// <summary>How long somebody has to wait; zero: he may try.</summary>
    /// <param name="source">Where he is.</param>
    /// <param name="name">Whose password he gives; null where there is none.</param>
    public TimeSpan WaitOf(string source, string? name = null)
    {
        lock (_lock)
        {
            var (forSource, forName) = (
                Left((source, null), SourceFailuresMax),
                name is null ? TimeSpan.Zero : Left((source, name), NameFailuresMax)
            );
            return forSource > forName ? forSource : forName;
        }
    }

    public void Fail(string source, string? name = null)
    {
        lock (_lock)
        {
            while (_failures.Count > 0 && time.GetElapsedTime(_failures.GetAt(0).Value.Since) >= Window)
                _failures.RemoveAt(0);
            Count((source, null));
            if (name is not null)
                Count((source, name));
            while (_failures.Count > CountsMax)
                _failures.RemoveAt(0);
        }
    }

    /// <summary>Whoever knows the password may have mistyped it before.</summary>
    public void Forget(string source, string name)
    {
        lock (_lock)
            _failures.Remove((source, name));
    }

    private TimeSpan Left((string, string?) key, int max) =>
        _failures.TryGetValue(key, out var failed)
        && failed.Count >= max
        && Window - time.GetElapsedTime(failed.Since) is var left
        && left > TimeSpan.Zero
            ? left
            : TimeSpan.Zero;

    private void Count((string, string?) key)
    {
        if (_failures.TryGetValue(key, out var failed))
            _failures[key] = (failed.Count + 1, failed.Since);
        else
            _failures.Add(key, (1, time.GetTimestamp()));
    }
}
