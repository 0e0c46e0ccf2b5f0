namespace ActorCluster.SignalR;

/// <summary>How long a busy node gathers messages for its clients. A socket write costs far more than one more message in it.</summary>
/// <remarks>Not thread-safe, except for reading <see cref="Current"/>.</remarks>
internal sealed class BatchDelay(TimeSpan longest)
{
    private const double QuietRate = 500;
    private const double BusyRate = 2_000;

    private static readonly TimeSpan s_window = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_pause = TimeSpan.FromMilliseconds(80);

    private TimeSpan _windowFrom;
    private TimeSpan _lastAt;
    private int _messages;

    public TimeSpan Current { get; private set; }

    /// <summary>Nothing up to the quiet rate, and then more until the busy one.</summary>
    public static TimeSpan For(double messagesPerCoreSecond, TimeSpan longest) =>
        longest * Math.Clamp((messagesPerCoreSecond - QuietRate) / (BusyRate - QuietRate), 0, 1);

    public void CountMessage(TimeSpan now)
    {
        // A pause ends a burst. The window's average would delay what follows it.
        var isAfterPause = now - _lastAt > s_pause;
        _lastAt = now;
        _messages++;
        if (!isAfterPause && now - _windowFrom < s_window)
            return;
        Current = isAfterPause
            ? TimeSpan.Zero
            : For(_messages / (now - _windowFrom).TotalSeconds / Environment.ProcessorCount, longest);
        _windowFrom = now;
        _messages = 0;
    }
}
