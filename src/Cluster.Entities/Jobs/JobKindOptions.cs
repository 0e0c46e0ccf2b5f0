using ActorCluster.Common;

namespace ActorCluster.Jobs;

/// <summary>How the jobs of one kind are retried. Give it to every node that runs the kind.</summary>
public sealed class JobKindOptions
{
    /// <summary>How many times a job may throw or time out before it is <c>Failed</c>, 1 to 1,000.</summary>
    /// <value><c>Cluster:Jobs:Attempts</c></value>
    public int? Attempts { get; set; }

    /// <summary>The pause after the first failed attempt, 1 s to 1 day. Each later one is four times as long.</summary>
    /// <value>1 s</value>
    public TimeSpan? Backoff { get; set; }

    /// <summary>The longest pause between two attempts, up to 1 day.</summary>
    /// <value>10 min, or <c>Backoff</c> if that is longer</value>
    public TimeSpan? BackoffMax { get; set; }

    /// <summary>The time limit of each attempt, 1 s to 7 days.</summary>
    /// <value><c>Cluster:Jobs:Timeout</c></value>
    public TimeSpan? Timeout { get; set; }

    /// <summary>Returns these options, with those of <paramref name="defaults"/> for what is not set.</summary>
    internal JobKindOptions Over(JobKindOptions? defaults) =>
        new()
        {
            Attempts = Attempts ?? defaults?.Attempts,
            Backoff = Backoff ?? defaults?.Backoff,
            BackoffMax = BackoffMax ?? defaults?.BackoffMax,
            Timeout = Timeout ?? defaults?.Timeout,
        };

    internal IEnumerable<string> Validate(string kind)
    {
        var key = $"Cluster:JobKinds:{kind}";
        if (!PlainName.IsValid(kind.ToLowerInvariant()))
            yield return $"{key} has an invalid name; {PlainName.FixHint}.";
        if (Attempts is < 1 or > 1_000)
            yield return $"{key}:Attempts is {Attempts}; give 1 to 1000.";
        (string Name, TimeSpan? Value, int Days)[] times =
        [
            (nameof(Backoff), Backoff, 1),
            (nameof(BackoffMax), BackoffMax, 1),
            (nameof(Timeout), Timeout, 7),
        ];
        foreach (var (name, value, days) in times)
            if (value < TimeSpan.FromSeconds(1) || value > TimeSpan.FromDays(days))
                yield return $"{key}:{name} is {value}; give 1s to {24 * days}h.";
        if (BackoffMax < Backoff)
            yield return $"{key}:BackoffMax is {BackoffMax}; give at least the Backoff of {Backoff}.";
    }
}
