namespace ActorCluster.Common;

/// <summary>Counts durations in buckets a quarter of an octave wide, so a percentile is within a tenth of the truth. Thread-safe.</summary>
internal sealed class LatencyCounts
{
    private const int PerOctave = 4;

    /// <summary>From a microsecond to over an hour.</summary>
    private readonly int[] _counts = new int[32 * PerOctave];

    public void Add(TimeSpan took) =>
        Interlocked.Increment(
            ref _counts[
                Math.Clamp((int)(PerOctave * Math.Log2(Math.Max(1, took.TotalMicroseconds))), 0, _counts.Length - 1)
            ]
        );

    /// <summary>The median and the 99th percentile since the last call; null if nothing was counted.</summary>
    public (TimeSpan P50, TimeSpan P99)? Take()
    {
        var counts = new int[_counts.Length];
        for (var i = 0; i < counts.Length; i++)
            counts[i] = Interlocked.Exchange(ref _counts[i], 0);
        var total = counts.Sum(count => (long)count);
        return total == 0 ? null : (At(0.5), At(0.99));

        TimeSpan At(double share)
        {
            var bucket = 0;
            for (var left = (long)Math.Ceiling(share * total); (left -= counts[bucket]) > 0; )
                bucket++;
            return TimeSpan.FromMicroseconds(Math.Pow(2, (bucket + 0.5) / PerOctave));
        }
    }
}
