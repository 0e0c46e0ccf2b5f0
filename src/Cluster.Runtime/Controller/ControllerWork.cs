using System.Diagnostics;

namespace ActorCluster.Controller;

/// <summary>
/// Runs a controller's work for one term, which is one run of the controller on one node. A watchdog thread cancels the
/// work when the term expires, and terminates the process if the work does not stop. Thread-safe.
/// </summary>
internal sealed class ControllerWork
{
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stop = new();
    private readonly ControllerTimes _times;
    private readonly Action<string> _endProcess;
    private readonly long _beganAt;
    private long _expiresAtTicks;
    private volatile bool _isLost;

    /// <param name="name">The controller's name.</param>
    /// <param name="token">The term's fencing token.</param>
    /// <param name="requestedAt">The elapsed time just before the node requested the controller's row.</param>
    /// <param name="times">How long the term lasts.</param>
    /// <param name="run">The work.</param>
    /// <param name="endProcess">
    /// Terminates this process with a reason. It is the last resort against work that does not stop.
    /// </param>
    public ControllerWork(
        string name,
        long token,
        TimeSpan requestedAt,
        ControllerTimes times,
        Func<ControllerTerm, CancellationToken, Task> run,
        Action<string> endProcess
    )
    {
        _times = times;
        _endProcess = endProcess;
        Term = new ControllerTerm(name, token, () => IsOver);
        _beganAt = times.Clock.GetTimestamp();
        _expiresAtTicks = (requestedAt + times.TermDuration).Ticks;
        Ended = RunAsync(run);
        // The watchdog has its own thread, so that work which blocks the thread pool cannot delay it.
        new Thread(RunWatchdog) { IsBackground = true, Name = $"controller {name}" }.Start();
    }

    public ControllerTerm Term { get; }

    /// <summary>Completes when the work has ended. The result is the exception that it threw, or null.</summary>
    public Task<Exception?> Ended { get; }

    /// <summary>Whether the work was asked to stop.</summary>
    public bool IsStopRequested => _stop.IsCancellationRequested;

    /// <summary>The time since the work started.</summary>
    public TimeSpan RanFor => _times.Clock.GetElapsedTime(_beganAt);

    private TimeSpan TimeLeft =>
        TimeSpan.FromTicks(Interlocked.Read(ref _expiresAtTicks)) - _times.Clock.GetElapsedTime(0);

    private bool IsOver => _isLost || TimeLeft <= TimeSpan.Zero;

    /// <summary>Extends the term after a successful renewal. A term that is over stays over.</summary>
    /// <param name="requestedAt">The elapsed time just before the renewal was requested.</param>
    public void Extend(TimeSpan requestedAt)
    {
        if (!IsOver)
            Interlocked.Exchange(ref _expiresAtTicks, (requestedAt + _times.TermDuration).Ticks);
    }

    /// <summary>Asks the work to stop. The term continues until the work has ended.</summary>
    public void Stop() => _ = _stop.CancelAsync(); // Not awaited, because cancellation callbacks may be slow.

    /// <summary>Ends the term at once, because another node holds the row or may soon take it.</summary>
    public void Lose()
    {
        _isLost = true;
        Stop();
    }

    private async Task<Exception?> RunAsync(Func<ControllerTerm, CancellationToken, Task> run)
    {
        try
        {
            await Task.Run(() => run(Term, _stop.Token)).ConfigureAwait(false); // The work may block its thread.
            return null;
        }
        catch (Exception cause)
        {
            return cause is OperationCanceledException && _stop.IsCancellationRequested ? null : cause;
        }
        finally
        {
            _isLost = true; // Tasks that the work has left running must see that the term is over.
        }
    }

    private void RunWatchdog()
    {
        while (!Ended.Wait(TimeUntilNextCheck()))
        {
            if (!IsOver)
                continue;
            Lose();
            if (WaitForEnd())
                return;
            _endProcess(
                $"Controller {Term.Name}: its work is still running {_times.StopTimeout.TotalSeconds:0.#} s after term "
                    + $"{Term.Token} ended, and another node may start the controller. "
                    + "This process is terminated, so that the controller cannot run twice. "
                    + "RunAsync must return when its CancellationToken is cancelled, "
                    + "and a singleton actor must not block."
            );
            return;
        }
    }

    private TimeSpan TimeUntilNextCheck() =>
        _isLost ? TimeSpan.Zero : TimeSpan.FromTicks(Math.Clamp(TimeLeft.Ticks, 0, CheckInterval.Ticks));

    /// <summary>
    /// Waits for the work to end, and returns false on a timeout. Each wait counts for at most two check intervals,
    /// however long it took. So a pause of the whole process does not use up the timeout, and the work still gets time
    /// to stop afterwards.
    /// </summary>
    private bool WaitForEnd()
    {
        for (var remaining = _times.StopTimeout; remaining > TimeSpan.Zero; )
        {
            var since = Stopwatch.GetTimestamp();
            if (Ended.Wait(remaining < CheckInterval ? remaining : CheckInterval))
                return true;
            remaining -= TimeSpan.FromTicks(Math.Min(Stopwatch.GetElapsedTime(since).Ticks, 2 * CheckInterval.Ticks));
        }

        return false;
    }
}
