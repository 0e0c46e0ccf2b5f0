using System.Diagnostics;
using ActorCluster.Controller;

namespace ActorCluster.Controllers;

/// <summary>The work of one term, from its begin until nothing of it runs any more. Thread-safe.</summary>
internal sealed class ControllerWork
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(100);

    private readonly CancellationTokenSource _stop = new();
    private readonly ControllerTimes _times;
    private readonly Action<string> _endProcess;
    private readonly long _beganAt;
    private long _overAt;
    private volatile bool _isLost;

    /// <param name="name">Of the controller.</param>
    /// <param name="token">Of the term.</param>
    /// <param name="asked">Elapsed time before the row was asked for.</param>
    /// <param name="times">How long the term lasts.</param>
    /// <param name="run">The work.</param>
    /// <param name="endProcess">Ends this process at once, with a reason: the last resort against work that does not end.</param>
    public ControllerWork(
        string name,
        long token,
        TimeSpan asked,
        ControllerTimes times,
        Func<ControllerTerm, CancellationToken, Task> run,
        Action<string> endProcess
    )
    {
        (_times, _endProcess, Term) = (times, endProcess, new ControllerTerm(name, token, () => IsOver));
        _beganAt = times.Clock.GetTimestamp();
        _overAt = (asked + times.LastsFor).Ticks;
        Ended = RunAsync(run);
        // A thread of its own: work that blocks the pool must not hold up what ends it.
        new Thread(Guard) { IsBackground = true, Name = $"controller {name}" }.Start();
    }

    public ControllerTerm Term { get; }

    /// <summary>Ends when the work has, with what it threw; null for nothing.</summary>
    public Task<Exception?> Ended { get; }

    /// <summary>It was asked to end.</summary>
    public bool IsToldToStop => _stop.IsCancellationRequested;

    /// <summary>Since it began.</summary>
    public TimeSpan RanFor => _times.Clock.GetElapsedTime(_beganAt);

    private TimeSpan Left => TimeSpan.FromTicks(Interlocked.Read(ref _overAt)) - _times.Clock.GetElapsedTime(0);

    private bool IsOver => _isLost || Left <= TimeSpan.Zero;

    /// <summary>The row was renewed. A term that is over stays so.</summary>
    /// <param name="asked">Elapsed time before it was asked for.</param>
    public void Renewed(TimeSpan asked)
    {
        if (!IsOver)
            Interlocked.Exchange(ref _overAt, (asked + _times.LastsFor).Ticks);
    }

    /// <summary>Asks the work to end. Its term goes on until it has.</summary>
    public void Stop() => _ = _stop.CancelAsync(); // What it calls may take its time.

    /// <summary>Its term is over now: the row is somebody else's, or may soon be.</summary>
    public void Lose()
    {
        _isLost = true;
        Stop();
    }

    private async Task<Exception?> RunAsync(Func<ControllerTerm, CancellationToken, Task> run)
    {
        try
        {
            await Task.Run(() => run(Term, _stop.Token)).ConfigureAwait(false); // It may block.
            return null;
        }
        catch (Exception cause)
        {
            return cause is OperationCanceledException && _stop.IsCancellationRequested ? null : cause;
        }
        finally
        {
            _isLost = true; // For what it may have left behind.
        }
    }

    private void Guard()
    {
        while (!Ended.Wait(_isLost ? TimeSpan.Zero : TimeSpan.FromTicks(Math.Clamp(Left.Ticks, 0, LookEvery.Ticks))))
        {
            if (!IsOver)
                continue;
            Lose();
            if (EndsInTime())
                return;
            _endProcess(
                $"Controller {Term.Name}: its work goes on {_times.StopWithin.TotalSeconds:0.#} s after term {Term.Token} was over, and another node may begin. "
                    + "This process ends. Have RunAsync end when its CancellationToken is cancelled; a singleton actor must not block for so long."
            );
            return;
        }
    }

    /// <summary>Only the time in which this process runs counts, so work that was frozen with it gets its chance.</summary>
    private bool EndsInTime()
    {
        for (var left = _times.StopWithin; left > TimeSpan.Zero; )
        {
            var since = Stopwatch.GetTimestamp();
            if (Ended.Wait(left < LookEvery ? left : LookEvery))
                return true;
            left -= TimeSpan.FromTicks(Math.Min(Stopwatch.GetElapsedTime(since).Ticks, 2 * LookEvery.Ticks));
        }

        return false;
    }
}
