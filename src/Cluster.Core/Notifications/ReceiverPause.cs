using System.Diagnostics;

namespace ActorCluster.Notifications;

/// <summary>Keeps all requests from a receiver for as long as it has asked. Thread-safe.</summary>
internal sealed class ReceiverPause
{
    private readonly Lock _gate = new();
    private readonly long _origin = Stopwatch.GetTimestamp();
    private TimeSpan _until;

    /// <summary>Zero or less if requests may be sent.</summary>
    public TimeSpan Left
    {
        get
        {
            lock (_gate)
                return _until - Stopwatch.GetElapsedTime(_origin);
        }
    }

    /// <summary>Extends the pause if a failure asks for that.</summary>
    public void Note(Exception failure)
    {
        if (failure is not WebhookRejectedException rejected)
            return;
        var until = Stopwatch.GetElapsedTime(_origin) + rejected.Wait;
        lock (_gate)
            _until = until > _until ? until : _until;
    }

    public async Task WaitAsync(CancellationToken cancel)
    {
        // A delay is cut to whole milliseconds, and the rest must not be waited for by spinning.
        while (Left is { Ticks: > 0 } left)
            await Task.Delay(left + TimeSpan.FromMilliseconds(1), cancel).ConfigureAwait(false);
    }
}
