using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Background;

/// <summary>Runs a node's background tasks: it paces their steps, holds them during an outage, and reports on them. Thread-safe.</summary>
internal sealed class TaskRunner(NodeState node, ILogger log)
{
    private static readonly TimeSpan s_urgentWithin = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<TaskHealth, bool> _running = new();

    /// <summary>The tasks that run on this node now, by name.</summary>
    public IEnumerable<TaskHealth> Here =>
        _running.Keys.Where(task => task.IsHere()).OrderBy(task => task.Name, StringComparer.Ordinal);

    public IEnumerable<BackgroundTaskStatus> Status => Here.Select(task => task.Status);

    /// <summary>During an outage, the node reports that instead.</summary>
    public IEnumerable<Finding> Findings =>
        node.StoreFault is null ? Here.Select(task => task.Finding).OfType<Finding>() : [];

    /// <summary>Takes steps until it is stopped. A controller calls it for one term.</summary>
    /// <exception cref="OperationCanceledException">It was stopped.</exception>
    public Task RunAsync(BackgroundTask task, CancellationToken stop) =>
        WatchAsync(new TaskHealth(task.Name, task.Consequence, node, log) { IsHere = task.IsHere }, async health =>
        {
            for (var pause = task.FirstAfter ?? TaskPacing.AfterSuccess(task, NextStep.AfterPeriod, TimeSpan.Zero); ; )
            {
                await PauseAsync(task, pause, stop).ConfigureAwait(false);
                pause = await StepAsync(task, health, stop).ConfigureAwait(false);
            }
        });

    /// <summary>Reports on work that paces itself, because it is woken by others and has more to do when it is stopped.</summary>
    public Task WatchAsync(string name, string consequence, Func<TaskHealth, Task> work) =>
        WatchAsync(new TaskHealth(name, consequence, node, log), work);

    private static async Task PauseAsync(BackgroundTask task, TimeSpan pause, CancellationToken stop)
    {
        var since = task.Clock.GetTimestamp();
        while (task.IsUrgent is not null && pause - task.Clock.GetElapsedTime(since) > s_urgentWithin)
        {
            await Task.Delay(s_urgentWithin, task.Clock, stop).ConfigureAwait(false);
            if (task.IsUrgent())
                return;
        }

        if (task.IsUrgent is not null)
            pause -= task.Clock.GetElapsedTime(since);

        // Also without a pause, the step goes to the thread pool: the caller may be a controller's host, which must not be blocked.
        await Task.Delay(pause > TimeSpan.Zero ? pause : TimeSpan.Zero, task.Clock, stop)
            .ConfigureAwait(pause > TimeSpan.Zero ? ConfigureAwaitOptions.None : ConfigureAwaitOptions.ForceYielding);
    }

    private async Task WatchAsync(TaskHealth health, Func<TaskHealth, Task> work)
    {
        _running[health] = true;
        try
        {
            await work(health).ConfigureAwait(false);
        }
        finally
        {
            _running.TryRemove(health, out _);
        }
    }

    /// <summary>Returns the pause before the next one.</summary>
    private async Task<TimeSpan> StepAsync(BackgroundTask task, TaskHealth health, CancellationToken stop)
    {
        if (node.StoreFault is not null || task.IsPaused() || !task.IsHere())
        {
            health.Skipped();
            return TaskPacing.AfterSkip(task);
        }

        var began = Stopwatch.GetTimestamp();
        health.Began(task.StepMax);
        try
        {
            // The node must be able to stop while the database does not answer.
            var next = await task.Step(stop).WaitAsync(stop).ConfigureAwait(false);
            health.Succeeded();
            return TaskPacing.AfterSuccess(task, next, Stopwatch.GetElapsedTime(began));
        }
        catch (Exception cause)
        {
            stop.ThrowIfCancellationRequested();
            return TaskPacing.AfterFailure(task, health.Failed(cause), Stopwatch.GetElapsedTime(began));
        }
    }
}
