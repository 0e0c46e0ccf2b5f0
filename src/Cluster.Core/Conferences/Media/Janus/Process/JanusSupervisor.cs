using ActorCluster.Common;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>Starts Janus, checks its health, and restarts it when it exits or stops responding.</summary>
internal sealed class JanusSupervisor : IAsyncDisposable
{
    private static readonly TimeSpan s_healthCheckInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>
    /// How often the rooms' Janus sessions are kept alive. Janus ends a session after 60 s of silence.
    /// </summary>
    private static readonly TimeSpan s_keepAliveInterval = TimeSpan.FromSeconds(25);

    private readonly CancellationTokenSource _stop = new();
    private readonly Func<CancellationToken, Task<JanusInstance>> _start;
    private readonly JanusTimes _times;
    private readonly JanusRooms _rooms;
    private readonly RelayPorts? _ports;
    private readonly ILogger _log;
    private readonly Task _loop;

    public JanusSupervisor(
        Func<CancellationToken, Task<JanusInstance>> start,
        JanusRooms rooms,
        RelayPorts? ports,
        JanusTimes times,
        ILogger log
    )
    {
        _start = start;
        _rooms = rooms;
        _times = times;
        _log = log;
        _ports = ports;
        _loop = Task.Run(RunAsync);
    }

    /// <summary>The running Janus; null while there is none.</summary>
    public JanusInstance? Instance { get; private set; }

    /// <summary>The reason why Janus cannot be used; null if it is healthy.</summary>
    public string? Trouble { get; private set; } = "Janus is starting.";

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await _loop.ConfigureAwait(false);
        _stop.Dispose();
    }

    private async Task RunAsync()
    {
        var pause = new RestartPause(TimeSpan.FromSeconds(0.1));
        try
        {
            while (true)
            {
                var startedAt = TimeProvider.System.GetTimestamp();
                if (await RunOnceAsync().ConfigureAwait(false) is not { } reason)
                {
                    // Janus was stopped on purpose while it was idle, but a room may have been opened at the last
                    // moment.
                    _rooms.MarkAllLost("Janus was restarted.");
                    continue;
                }
                var delay = pause.After(TimeProvider.System.GetElapsedTime(startedAt));
                _log.Unavailable(_rooms.MarkAllLost(reason), reason, delay);
                await Task.Delay(delay, _stop.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException)
        {
            Trouble = "The node is stopping.";
            _rooms.MarkAllLost(Trouble);
        }
        catch (Exception cause)
        {
            _log.SupervisorFailed(cause);
            Trouble = "The supervisor of Janus failed; see the node's log.";
            _rooms.MarkAllLost(Trouble);
        }
    }

    /// <summary>
    /// Runs Janus once. Returns the reason why it ended, or null if it was stopped on purpose to free the ports of
    /// ended media relays.
    /// </summary>
    private async Task<string?> RunOnceAsync()
    {
        try
        {
            await using var janus = await _start(_stop.Token).ConfigureAwait(false);
            _ports?.Forget();
            Instance = janus;
            Trouble = null;
            _log.Running(janus.ProcessId);
            try
            {
                return Trouble = await WatchAsync(janus).ConfigureAwait(false);
            }
            finally
            {
                Instance = null;
            }
        }
        catch (Exception cause) when (cause is MediaException or IOException or UnauthorizedAccessException)
        {
            return Trouble = cause.Message;
        }
    }

    private async Task<string?> WatchAsync(JanusInstance janus)
    {
        var repliedAt = TimeProvider.System.GetTimestamp();
        var keptAliveAt = TimeProvider.System.GetTimestamp();
        var hadRoomsAt = repliedAt;
        while (true)
        {
            if (_rooms.All.Count > 0)
                hadRoomsAt = TimeProvider.System.GetTimestamp();
            if (
                janus.ProcessId != 0
                && TimeProvider.System.GetElapsedTime(hadRoomsAt) > _times.IdleBeforeRestart
                && _ports?.HasOpenPorts == true
            )
            {
                _log.RestartingToFreePorts();
                return null;
            }
            if (await IsResponsiveAsync(janus).ConfigureAwait(false))
            {
                repliedAt = TimeProvider.System.GetTimestamp();
                if (Trouble is not null)
                    _log.RespondingAgain();
                Trouble = null;
            }
            else if (!janus.Ended.IsCompleted)
            {
                if (Trouble is null)
                    _log.NotResponding(Trouble = $"Janus did not reply within {_times.ReplyTimeout.TotalSeconds} s.");
                if (TimeProvider.System.GetElapsedTime(repliedAt) > _times.SilenceMax)
                    return $"Janus has not replied for {_times.SilenceMax.TotalSeconds} s.";
            }
            if (TimeProvider.System.GetElapsedTime(keptAliveAt) > s_keepAliveInterval)
            {
                keptAliveAt = TimeProvider.System.GetTimestamp();
                _rooms.KeepAlive(_times.ReplyTimeout);
            }
            await Task.WhenAny(janus.Ended, Task.Delay(s_healthCheckInterval, _stop.Token)).ConfigureAwait(false);
            _stop.Token.ThrowIfCancellationRequested();
            if (janus.Ended.IsCompleted)
                return await janus.Ended.ConfigureAwait(false);
        }
    }

    private async Task<bool> IsResponsiveAsync(JanusInstance janus)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        limit.CancelAfter(_times.ReplyTimeout);
        try
        {
            return (await janus.AdministerAsync(VideoRoom.List(), limit.Token).ConfigureAwait(false)).Error == 0;
        }
        catch (MediaException)
        {
            return false;
        }
        catch (OperationCanceledException)
        {
            return false;
        }
    }
}
