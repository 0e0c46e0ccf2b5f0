using ActorCluster.Jobs;

namespace ActorCluster.Tests.Jobs;

public sealed class RetryPolicyTests
{
    private static readonly DateTimeOffset s_start = new(2027, 1, 4, 9, 0, 0, TimeSpan.Zero);

    [Fact]
    public void By_default_a_job_that_throws_is_retried_for_hours_with_growing_pauses()
    {
        var pauses = Pauses(new("mail", own: null, new()));

        Assert.Equal([1, 4, 16, 64, 256, 600, 600], pauses[..7]);
        Assert.InRange(pauses.Sum() / 3_600, 15, 17);
    }

    [Fact]
    public void By_default_a_job_may_time_out_three_times() =>
        Assert.Equal([1, 4], Pauses(new("mail", own: null, new()), timesOut: true));

    [Fact]
    public void One_timeout_after_many_exceptions_does_not_end_a_job() =>
        Assert.Equal(JobState.Queued, new RetryPolicy("mail", null, new()).AfterTimeout(20, s_start).State);

    [Theory]
    [InlineData(1, 2)]
    [InlineData(60, 3)]
    [InlineData(3_600, 10)]
    public void A_scheduled_job_gives_way_to_its_next_run_after_three_attempts(int seconds, int retries) =>
        Assert.Equal(retries, Pauses(new("mail", null, new()) { NextRun = s_start.AddSeconds(seconds) }).Count);

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_attempts_of_a_kind_hold_in_any_case(bool timesOut)
    {
        JobKindOptions own = new()
        {
            Attempts = 6,
            Backoff = TimeSpan.FromSeconds(5),
            BackoffMax = TimeSpan.FromMinutes(5),
        };

        Assert.Equal([5, 20, 80, 300, 300], Pauses(new("mail", own, new()) { NextRun = s_start }, timesOut));
    }

    [Fact]
    public void A_long_first_pause_is_not_shortened() =>
        Assert.Equal([1_800, 1_800], Pauses(new("mail", new() { Backoff = TimeSpan.FromMinutes(30) }, new()))[..2]);

    [Fact]
    public void Only_a_job_of_a_schedule_has_a_next_run()
    {
        var schedules = Schedule.AllOf(
            new Dictionary<string, ScheduleOptions>
            {
                ["Hourly"] = new() { Job = "mail", Cron = "0 0 * * * ?" },
            }
        );

        Assert.Equal(
            [s_start.AddHours(1), null],
            new[] { schedules[0].IdAt(s_start), Guid.NewGuid() }.Select(id =>
                Schedule.NextRunAfter(schedules, new(id, "") { DueAt = s_start })
            )
        );
    }

    /// <summary>Lets a job fail until it is given up, and returns its pauses in seconds.</summary>
    private static List<double> Pauses(RetryPolicy policy, bool timesOut = false)
    {
        List<double> pauses = [];
        for (var failures = 0; ; )
        {
            var now = s_start.AddSeconds(pauses.Sum());
            var outcome = timesOut
                ? policy.AfterTimeout(failures, now)
                : policy.AfterException(new IOException(), failures, now);
            if (outcome.State == JobState.Failed)
                return pauses;
            pauses.Add(outcome.Pause.TotalSeconds);
            failures += outcome.Failures;
        }
    }
}
