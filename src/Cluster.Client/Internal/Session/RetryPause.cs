using ActorCluster.Common;

namespace ActorCluster.Client;

/// <summary>Computes the backoff before a command is resent after a retryable rejection.</summary>
internal static class RetryPause
{
    private const int RequestedMaxMs = 60_000;

    private static readonly Backoff s_backoff = new(TimeSpan.FromMilliseconds(25), TimeSpan.FromSeconds(2));

    /// <summary>
    /// Returns the delay that the server requested, or otherwise an exponential backoff. The delay is at least 1 ms, so
    /// that a timer never fires inside the call that sets it.
    /// </summary>
    /// <param name="rejections">The number of consecutive rejections, starting at 1.</param>
    /// <param name="requestedMs">The server's <c>afterMs</c>, or a negative number if it sent none.</param>
    public static TimeSpan After(int rejections, int requestedMs)
    {
        if (requestedMs >= 0)
            return TimeSpan.FromMilliseconds(Math.Clamp(requestedMs, 1, RequestedMaxMs));
        return s_backoff.After(rejections - 1);
    }
}
