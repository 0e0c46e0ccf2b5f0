using System.Collections.Concurrent;
using System.Diagnostics;
using ActorCluster.Diagnosis;
using ActorCluster.Hosting;
using ActorCluster.Membership;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Background;

/// <summary>
/// Runs a node's background tasks. It paces their steps, skips them during a database outage, and reports their health.
/// Thread-safe.
/// </summary>
internal sealed class TaskRunner(NodeState node, ILogger log)
{
    private static readonly TimeSpan s_urgencyCheckInterval = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<TaskHealth, bool> _running = new();

    /// <summary>The tasks that currently run on this node, sorted by name.</summary>
    public IEnumerable<TaskHealth> LocalTasks =>
        _running.Keys.Where(task => task.ShouldRunHere()).OrderBy(task => task.Name, StringComparer.Ordinal);

    public IEnumerable<BackgroundTaskStatus> Status => LocalTasks.Select(task => task.Status);

    /// <summary>
    /// The findings about failing tasks. There are none during a database outage, which the node reports instead.
    /// </summary>
    public IEnumerable<Finding> Findings =>
        node.StoreError is null ? LocalTasks.Select(task => task.Finding).OfType<Finding>() : [];

    /// <summary>
    /// Runs the task's steps until <paramref name="stop"/> is cancelled. If the task belongs to a controller (work that
    /// runs on one node at a time), the controller calls this method each time it starts on this node.
    /// </summary>
    /// <exception cref="OperationCanceledException">The task was stopped.</exception>
    public Task RunAsync(BackgroundTask task, CancellationToken stop) =>
        WatchAsync(
            new TaskHealth(task.Name, task.Consequence, node, log) { ShouldRunHere = task.ShouldRunHere },
            async health =>
            {
                var pause = task.FirstAfter ?? TaskPacing.AfterSuccess(task, NextStep.AfterPeriod, TimeSpan.Zero);
                while (true)
                {
                    await PauseAsync(task, pause, stop).ConfigureAwait(false);
                    pause = await StepAsync(task, health, stop).ConfigureAwait(false);
                }
            }
        );

    /// <summary>
    /// Runs work that has a loop of its own, and lists its health among the background tasks. This is for work that
    /// does not fit <see cref="RunAsync"/>, because other code wakes it, or because it must finish something when it is
    /// stopped.
    /// </summary>
    public Task WatchAsync(string name, string consequence, Func<TaskHealth, Task> work) =>
        WatchAsync(new TaskHealth(name, consequence, node, log), work);

    private static async Task PauseAsync(BackgroundTask task, TimeSpan pause, CancellationToken stop)
    {
        var since = task.Clock.GetTimestamp();
        while (task.IsUrgent is not null && pause - task.Clock.GetElapsedTime(since) > s_urgencyCheckInterval)
        {
            await Task.Delay(s_urgencyCheckInterval, task.Clock, stop).ConfigureAwait(false);
            if (task.IsUrgent())
                return;
        }

        if (task.IsUrgent is not null)
            pause -= task.Clock.GetElapsedTime(since);

        // Even without a pause, the step moves to the thread pool, so that it never blocks the caller's thread.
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

    /// <summary>Runs or skips one step, and returns the pause before the next.</summary>
    private async Task<TimeSpan> StepAsync(BackgroundTask task, TaskHealth health, CancellationToken stop)
    {
        if (node.StoreError is not null || task.IsPaused() || !task.ShouldRunHere())
        {
            health.Skipped();
            return TaskPacing.AfterSkip(task);
        }

        var startedAt = Stopwatch.GetTimestamp();
        health.Began(task.StepMax);
        try
        {
            // WaitAsync lets the node stop even while the step hangs in a call to the database.
            var next = await task.Step(stop).WaitAsync(stop).ConfigureAwait(false);
            health.Succeeded();
            return TaskPacing.AfterSuccess(task, next, Stopwatch.GetElapsedTime(startedAt));
        }
        catch (Exception cause)
        {
            stop.ThrowIfCancellationRequested();
            return TaskPacing.AfterFailure(task, health.Failed(cause), Stopwatch.GetElapsedTime(startedAt));
        }
    }
}
