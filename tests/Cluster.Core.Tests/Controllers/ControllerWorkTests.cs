using ActorCluster.Controller;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Controllers;

public sealed class ControllerWorkTests
{
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(20);

    private readonly FakeTimeProvider _clock = new();
    private readonly TaskCompletionSource<string> _processEnded = new(
        TaskCreationOptions.RunContinuationsAsynchronously
    );

    [Fact]
    public async Task Work_whose_term_is_not_renewed_is_told_to_end()
    {
        var began = new TaskCompletionSource<bool>();
        var work = Begin(
            (term, stop) =>
            {
                began.SetResult(term.IsOver);
                return Task.Delay(Timeout.Infinite, stop);
            },
            lastsFor: 1,
            stopWithin: 20
        );

        Assert.False(await began.Task);
        _clock.Advance(TimeSpan.FromSeconds(1));
        Assert.Null(await work.Ended.WaitAsync(Patience));
        Assert.True(work.Term.IsOver);
        work.Extend(Now); // Too late.
        Assert.True(work.Term.IsOver);
        Assert.False(_processEnded.Task.IsCompleted);
    }

    [Fact]
    public async Task Work_that_does_not_end_is_ended_with_its_process()
    {
        using var enough = new ManualResetEventSlim();
        var work = Begin(
            (_, _) =>
            {
                enough.Wait(Patience); // It blocks, and hears nobody.
                return Task.CompletedTask;
            }
        );
        _clock.Advance(TimeSpan.FromSeconds(0.2));

        Assert.StartsWith(
            "Controller c: its work is still running 0.1 s after term 7 ended, and another node may start the controller.",
            await _processEnded.Task.WaitAsync(Patience),
            StringComparison.Ordinal
        );
        enough.Set();
        await work.Ended;
    }

    [Fact]
    public async Task Work_that_is_asked_to_end_keeps_its_term_until_it_has()
    {
        var isOver = true;
        var work = Begin(
            async (term, stop) =>
            {
                await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                isOver = term.IsOver; // It may write down where it stopped.
            },
            lastsFor: 60
        );
        work.Stop();

        Assert.Null(await work.Ended.WaitAsync(Patience));
        Assert.False(isOver);
        Assert.True(work.Term.IsOver); // For what it may have left behind.
    }

    [Fact]
    public async Task What_work_throws_is_kept_but_for_its_own_cancellation()
    {
        Assert.Equal(
            "no disk",
            (await Begin((_, _) => throw new IOException("no disk"), lastsFor: 60).Ended.WaitAsync(Patience))?.Message
        );
        Assert.IsType<TaskCanceledException>(
            await Begin((_, _) => Task.FromCanceled(new CancellationToken(true)), lastsFor: 60)
                .Ended.WaitAsync(Patience)
        ); // Of a call of its own that timed out.
    }

    private TimeSpan Now => _clock.GetElapsedTime(0);

    private ControllerWork Begin(
        Func<ControllerTerm, CancellationToken, Task> run,
        double lastsFor = 0.2,
        double stopWithin = 0.1
    ) =>
        new(
            "c",
            7,
            Now,
            new ControllerTimes
            {
                Clock = _clock,
                TermDuration = TimeSpan.FromSeconds(lastsFor),
                StopTimeout = TimeSpan.FromSeconds(stopWithin),
            },
            run,
            reason => _processEnded.TrySetResult(reason)
        );
}
