namespace ActorCluster.Common;

/// <summary>Decides when to read the next slice of old rows, in which little changes. Not thread-safe.</summary>
/// <param name="sliceEvery">The time between the slices of one pass.</param>
/// <param name="time">The clock.</param>
internal sealed class SweepPace(TimeSpan sliceEvery, TimeProvider time)
{
    /// <summary>The time between two passes.</summary>
    public static readonly TimeSpan Rest = TimeSpan.FromMinutes(30);

    private long _slicedAt = time.GetTimestamp();
    private bool _isResting;

    public bool IsDue => time.GetElapsedTime(_slicedAt) >= (_isResting ? Rest : sliceEvery);

    /// <summary>Records that a slice was read, and whether the pass has more.</summary>
    public void Record(bool hasMore) => (_slicedAt, _isResting) = (time.GetTimestamp(), !hasMore);
}
