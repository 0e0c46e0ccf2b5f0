using ActorCluster.Jobs;

/// <summary>Jobs that wait for their time, as 0.5.0 has them.</summary>
internal static class DelayedJobs
{
    private static readonly Guid s_soon = new("00000000-0000-0000-0000-000000000501");
    private static readonly Guid s_far = new("00000000-0000-0000-0000-000000000502");

    public static void MapReminders(this WebApplication app)
    {
        app.MapPost("/reminders", async (IDelayedJobs jobs) =>
        {
            await jobs.SubmitAfterAsync(TimeSpan.FromDays(366), "remind", "far", s_far);

            // It becomes due while no node runs.
            return await jobs.SubmitAfterAsync(TimeSpan.FromSeconds(20), "remind", "soon", s_soon);
        });
        app.MapGet("/reminders", async (IJobs jobs) =>
            new { Soon = (await jobs.WaitAsync(s_soon))?.Result, Far = $"{(await jobs.FindAsync(s_far))?.State}" }
        );
    }
}

internal sealed class Remind : IJob
{
    public Task<string> RunAsync(JobRun run, CancellationToken stop) => Task.FromResult($"reminded of {run.Input}");
}
