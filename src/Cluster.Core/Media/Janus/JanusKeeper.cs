using ActorCluster.Common;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Media.Janus;

/// <summary>Starts Janus, looks after it, and starts it again when it is gone.</summary>
internal sealed class JanusKeeper : IAsyncDisposable
{
    private static readonly TimeSpan s_every = TimeSpan.FromMilliseconds(500),
        s_keepAlive = TimeSpan.FromSeconds(25);

    private readonly CancellationTokenSource _stop = new();
    private readonly Func<CancellationToken, Task<JanusLife>> _begin;
    private readonly JanusTimes _times;
    private readonly JanusRooms _rooms;
    private readonly RelayPorts? _ports;
    private readonly ILogger _log;
    private readonly Task _loop;

    public JanusKeeper(
        Func<CancellationToken, Task<JanusLife>> begin,
        JanusRooms rooms,
        RelayPorts? ports,
        JanusTimes times,
        ILogger log
    )
    {
        (_begin, _rooms, _times, _log) = (begin, rooms, times, log);
        _ports = ports;
        _loop = Task.Run(RunAsync);
    }

    /// <summary>Null while there is none.</summary>
    public JanusLife? Life { get; private set; }

    /// <summary>Why it cannot be used; null where it can.</summary>
    public string? Trouble { get; private set; } = "Janus starts.";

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
                var since = TimeProvider.System.GetTimestamp();
                if (await LiveAsync().ConfigureAwait(false) is not { } reason)
                {
                    _rooms.Lose("Janus was restarted."); // One may have been opened in the last moment.
                    continue;
                }
                var next = pause.After(TimeProvider.System.GetElapsedTime(since));
                _log.Away(_rooms.Lose(reason), reason, next);
                await Task.Delay(next, _stop.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException)
        {
            _rooms.Lose(Trouble = "The node ends.");
        }
        catch (Exception cause)
        {
            _log.Failed(cause);
            _rooms.Lose(Trouble = "The loop that keeps Janus failed; the log has it.");
        }
    }

    /// <summary>One life of Janus; returns why it ended, or null if it was ended to free its ports.</summary>
    private async Task<string?> LiveAsync()
    {
        try
        {
            await using var life = await _begin(_stop.Token).ConfigureAwait(false);
            _ports?.Forget();
            (Life, Trouble) = (life, null);
            _log.Serves(life.Process);
            try
            {
                return Trouble = await WatchAsync(life).ConfigureAwait(false);
            }
            finally
            {
                Life = null;
            }
        }
        catch (Exception cause) when (cause is MediaException or IOException or UnauthorizedAccessException)
        {
            return Trouble = cause.Message;
        }
    }

    private async Task<string?> WatchAsync(JanusLife life)
    {
        var (answered, keptAlive) = (TimeProvider.System.GetTimestamp(), TimeProvider.System.GetTimestamp());
        var hadRooms = answered;
        while (true)
        {
            if (_rooms.All.Count > 0)
                hadRooms = TimeProvider.System.GetTimestamp();
            if (
                life.Process != 0
                && TimeProvider.System.GetElapsedTime(hadRooms) > _times.IdleBeforeRestart
                && _ports?.HasOpenPorts == true
            )
            {
                _log.Renews();
                return null;
            }
            if (await AnswersAsync(life).ConfigureAwait(false))
            {
                answered = TimeProvider.System.GetTimestamp();
                if (Trouble is not null)
                    _log.Answers();
                Trouble = null;
            }
            else if (!life.Ended.IsCompleted)
            {
                if (Trouble is null)
                    _log.Silent(Trouble = $"Janus gave no answer within {_times.AnswerMax.TotalSeconds} s.");
                if (TimeProvider.System.GetElapsedTime(answered) > _times.SilenceMax)
                    return $"Janus gave no answer for {_times.SilenceMax.TotalSeconds} s.";
            }
            if (TimeProvider.System.GetElapsedTime(keptAlive) > s_keepAlive)
            {
                keptAlive = TimeProvider.System.GetTimestamp();
                _rooms.KeepAlive(_times.AnswerMax);
            }
            await Task.WhenAny(life.Ended, Task.Delay(s_every, _stop.Token)).ConfigureAwait(false);
            _stop.Token.ThrowIfCancellationRequested();
            if (life.Ended.IsCompleted)
                return await life.Ended.ConfigureAwait(false);
        }
    }

    private async Task<bool> AnswersAsync(JanusLife life)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(_stop.Token);
        limit.CancelAfter(_times.AnswerMax);
        try
        {
            return (await life.AdministerAsync(VideoRoom.List(), limit.Token).ConfigureAwait(false)).Error == 0;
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
