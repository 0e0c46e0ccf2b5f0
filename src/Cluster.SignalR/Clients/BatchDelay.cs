namespace ActorCluster.SignalR;

/// <summary>
/// Computes how long a busy node collects messages for its clients before it writes them. A socket write costs far more
/// than one more message in that write.
/// </summary>
/// <remarks>Not thread-safe, except for reading <see cref="Current"/>.</remarks>
internal sealed class BatchDelay(TimeSpan maxDelay)
{
    // In messages per second per CPU core. There is no delay up to QuietRate, and the maximum delay from BusyRate on.
    private const double QuietRate = 500;
    private const double BusyRate = 2_000;

    // The period over which the rate is measured.
    private static readonly TimeSpan s_window = TimeSpan.FromMilliseconds(100);

    // A gap between two messages that is longer than this ends a burst.
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(80);

    private TimeSpan _windowStart;
    private TimeSpan _lastMessageAt;
    private int _messages;

    /// <summary>The delay for the most recently measured rate.</summary>
    public TimeSpan Current { get; private set; }

    /// <summary>
    /// Returns the delay for a message rate. It is zero up to the quiet rate, and rises linearly to the maximum at the
    /// busy rate.
    /// </summary>
    public static TimeSpan For(double messagesPerCoreSecond, TimeSpan maxDelay) =>
        maxDelay * Math.Clamp((messagesPerCoreSecond - QuietRate) / (BusyRate - QuietRate), 0, 1);

    public void CountMessage(TimeSpan now)
    {
        // A pause ends a burst. Without this reset, the burst's average rate would delay the messages after it.
        var isAfterPause = now - _lastMessageAt > s_pause;
        _lastMessageAt = now;
        _messages++;
        if (!isAfterPause && now - _windowStart < s_window)
            return;
        Current = isAfterPause
            ? TimeSpan.Zero
            : For(_messages / (now - _windowStart).TotalSeconds / Environment.ProcessorCount, maxDelay);
        _windowStart = now;
        _messages = 0;
    }
}
