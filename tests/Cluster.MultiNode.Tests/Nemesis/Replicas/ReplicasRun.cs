using System.Diagnostics;

namespace ActorCluster.MultiNode.Tests.Nemesis.Replicas;

/// <summary>The scenario <c>replicas</c>: users with default settings talk to the Helm chart's service.</summary>
internal static class ReplicasRun
{
    public const string Scenario = "replicas";

    private static readonly TimeSpan s_plannedWaitMax = TimeSpan.FromSeconds(2);

    public static async Task<NemesisReport> RunAsync(NemesisOptions options, string folder, NemesisNetwork network)
    {
        using var run = new SteppedRun(options);
        var chart = await RenderedChart.RenderAsync();
        await using var store = await PostgresHost.StartNewAsync(folder);
        using var deployment = new Deployment(chart, network, folder);
        await deployment.ScaleAsync(chart.Replicas);
        await using var crowd = await Crowd.GatherAsync(
            [deployment.Service],
            options.Users,
            options.Pause,
            isImpatient: false
        );

        for (var round = 0; round < options.Runs; round++)
        {
            await StepAsync("update", isPlanned: true, deployment.RollAsync);
            await StepAsync("scale-up", isPlanned: true, () => deployment.ScaleAsync(5));
            await StepAsync("scale-down", isPlanned: true, () => deployment.ScaleAsync(chart.Replicas));
            await StepAsync("kill", isPlanned: false, async () =>
            {
                await deployment.Pods[0].KillAsync();
                deployment.Pods[0].Start();
            });
            await StepAsync("database", isPlanned: false, async () =>
            {
                await store.StopAsync(immediate: true);
                await Task.Delay(options.Time);
                await store.StartAsync();
            });
        }

        run.Findings.AddRange(deployment.Findings);
        return await run.JudgeAsync(crowd, store.OpenAsync, chart.Replicas);

        async Task StepAsync(string name, bool isPlanned, Func<Task> act)
        {
            var errors = crowd.Errors.Count;
            crowd.ForgetWaits();
            await run.InjectAsync(name, async () =>
            {
                await act();
                await deployment.SettleAsync();
            });
            if (await crowd.RecoveredAsync(Stopwatch.GetTimestamp(), SteppedRun.Settles) is null)
                run.Findings.Add($"{name}: not all users were served afterwards.");
            var wait = crowd.LongestWait;
            run.NoteWait(name, wait);
            if (isPlanned && wait > s_plannedWaitMax)
                run.Findings.Add($"{name}: a message waited for {wait.TotalMilliseconds:0} ms.");
            if (isPlanned)
                run.Findings.AddRange(crowd.Errors.Skip(errors).Select(error => $"{name}: {error}"));
        }
    }
}
