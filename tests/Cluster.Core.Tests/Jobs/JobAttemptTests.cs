using ActorCluster.Jobs;
using Microsoft.Extensions.Time.Testing;

namespace ActorCluster.Tests.Jobs;

public sealed class JobAttemptTests
{
    private readonly FakeTimeProvider _clock = new();
    private readonly TaskCompletionSource _running = new(TaskCreationOptions.RunContinuationsAsynchronously);

    [Fact]
    public async Task A_job_that_returns_because_its_node_stops_is_queued_again()
    {
        var attempt = await StartAsync();

        attempt.Stop();

        Assert.Equal(JobOutcome.Requeued, await attempt.Ended);
    }

    [Fact]
    public async Task A_job_that_returns_because_its_time_is_up_has_timed_out()
    {
        var attempt = await StartAsync();

        _clock.Advance(new JobOptions().Timeout);

        var outcome = await attempt.Ended;
        Assert.Equal((JobState.Queued, true), (outcome.State, outcome.IsFailure));
        Assert.StartsWith("It did not end within 01:00:00", outcome.Text, StringComparison.Ordinal);
    }

    /// <summary>Starts a job that returns when it is told to stop, as a BackgroundService does.</summary>
    private async Task<JobAttempt> StartAsync()
    {
        var job = new TakenJob("export", new(Guid.NewGuid(), ""), Failures: 0, Trace: "");
        var attempt = new JobAttempt(job, new("export", null, new()), _clock, async (_, stop) =>
        {
            _running.SetResult();
            await Task.Delay(Timeout.Infinite, stop).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return "a tenth";
        });
        await _running.Task;
        return attempt;
    }
}
