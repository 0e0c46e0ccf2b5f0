namespace ActorCluster.Common;

/// <summary>
/// A histogram of durations with four buckets for each doubling, so that a percentile is accurate to about 10 %.
/// Thread-safe.
/// </summary>
internal sealed class LatencyCounts
{
    private const int BucketsPerDoubling = 4;

    /// <summary>The buckets, which cover durations from a microsecond to over an hour.</summary>
    private readonly int[] _counts = new int[32 * BucketsPerDoubling];

    public void Add(TimeSpan duration)
    {
        var bucket = (int)(BucketsPerDoubling * Math.Log2(Math.Max(1, duration.TotalMicroseconds)));
        Interlocked.Increment(ref _counts[Math.Clamp(bucket, 0, _counts.Length - 1)]);
    }

    /// <summary>
    /// Returns the median and the 99th percentile since the last call, and resets the counts; null if nothing was
    /// counted.
    /// </summary>
    public (TimeSpan P50, TimeSpan P99)? Take()
    {
        var counts = new int[_counts.Length];
        for (var i = 0; i < counts.Length; i++)
            counts[i] = Interlocked.Exchange(ref _counts[i], 0);
        var total = counts.Sum(count => (long)count);
        return total == 0 ? null : (Percentile(0.5), Percentile(0.99));

        TimeSpan Percentile(double fraction)
        {
            var rank = (long)Math.Ceiling(fraction * total);
            var bucket = 0;
            long cumulative = counts[0];
            while (cumulative < rank)
                cumulative += counts[++bucket];
            return TimeSpan.FromMicroseconds(Math.Pow(2, (bucket + 0.5) / BucketsPerDoubling));
        }
    }
}
