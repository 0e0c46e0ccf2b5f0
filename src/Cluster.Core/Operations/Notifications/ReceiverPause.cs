using System.Diagnostics;

namespace ActorCluster.Notifications;

/// <summary>
/// Delays all requests to a webhook receiver for as long as its <c>Retry-After</c> header has asked. Thread-safe.
/// </summary>
internal sealed class ReceiverPause
{
    private readonly Lock _gate = new();
    private readonly long _origin = Stopwatch.GetTimestamp();
    private TimeSpan _until;

    /// <summary>The remaining pause; zero or less if requests may be sent.</summary>
    public TimeSpan Remaining
    {
        get
        {
            lock (_gate)
                return _until - Stopwatch.GetElapsedTime(_origin);
        }
    }

    /// <summary>Extends the pause if the failure is a response with a <c>Retry-After</c> header.</summary>
    public void RecordFailure(Exception failure)
    {
        if (failure is not WebhookRejectedException rejected)
            return;
        var until = Stopwatch.GetElapsedTime(_origin) + rejected.Wait;
        lock (_gate)
            _until = until > _until ? until : _until;
    }

    public async Task WaitAsync(CancellationToken cancel)
    {
        // Task.Delay truncates to whole milliseconds. Add one, so that this loop does not spin for the remainder.
        while (Remaining is { Ticks: > 0 } remaining)
            await Task.Delay(remaining + TimeSpan.FromMilliseconds(1), cancel).ConfigureAwait(false);
    }
}
