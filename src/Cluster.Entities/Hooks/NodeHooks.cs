using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hooks;

/// <summary>
/// Runs the start and stop hooks (programs that the operator has configured) of one node incarnation, and those of the
/// node controller, the cluster singleton that runs the job schedules. Each start hook that was attempted is followed
/// by its stop hook.
/// </summary>
internal sealed partial class NodeHooks(
    HookOptions options,
    ScriptRunner script,
    Action<string> reportEvent,
    ILogger log
)
{
    private const int FailuresMax = 3;

    private static readonly TimeSpan s_unfitDuration = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(50);

    private Task _controllerStop = Task.CompletedTask;
    private int _failures;
    private long _failedAt;

    /// <summary>
    /// True for a while after the controller's start hook has failed repeatedly on this node, so that other nodes take
    /// the controller.
    /// </summary>
    public bool IsUnfit => _failures >= FailuresMax && Stopwatch.GetElapsedTime(_failedAt) < s_unfitDuration;

    /// <summary>The warning for the node's diagnostics; null if there is none.</summary>
    public string? Warning =>
        IsUnfit
            ? $"Cluster:Hooks:ControllerStart fails on {script.Node}, "
                + $"so the controller is left to other nodes for {s_unfitDuration.TotalMinutes} minutes."
            : null;

    /// <summary>Runs the node's start hook.</summary>
    /// <exception cref="ClusterStartException">The hook has failed.</exception>
    public async Task StartAsync(CancellationToken stop)
    {
        var error = await script.RunAsync(options.NodeStart, stop: stop).ConfigureAwait(false);
        stop.ThrowIfCancellationRequested();
        if (error is not null)
            throw new ClusterStartException($"Cluster:Hooks:NodeStart has failed: {error}. Fix or remove the hook.");
    }

    public async Task StopAsync()
    {
        await _controllerStop.ConfigureAwait(false);
        await RunAndLogFailureAsync(nameof(options.NodeStop), options.NodeStop, null).ConfigureAwait(false);
    }

    /// <summary>Runs the controller's work between its start and stop hooks.</summary>
    public async Task RunControllerAsync(ControllerTerm term, Func<Task> work, CancellationToken stop)
    {
        await _controllerStop.WaitAsync(stop).ConfigureAwait(false);
        try
        {
            var error = await script.RunAsync(options.ControllerStart, term.Token, stop).ConfigureAwait(false);
            stop.ThrowIfCancellationRequested();
            _failedAt = Stopwatch.GetTimestamp();
            _failures = error is null ? 0 : _failures + 1;
            if (_failures == FailuresMax)
                reportEvent($"{Warning} {error}.");
            if (error is not null)
                throw new InvalidOperationException($"Cluster:Hooks:ControllerStart has failed: {error}.");
            await work().ConfigureAwait(false);
        }
        finally
        {
            // A term is one run of the controller on this node. The node ends its process if this method is still
            // running after the term is over. So wait for the stop hook only until the term is over, and then let it
            // finish in the background.
            _controllerStop = RunAndLogFailureAsync(nameof(options.ControllerStop), options.ControllerStop, term.Token);
            while (!_controllerStop.IsCompleted && !term.IsOver)
                await Task.WhenAny(_controllerStop, Task.Delay(s_pollInterval, CancellationToken.None))
                    .ConfigureAwait(false);
        }
    }

    private async Task RunAndLogFailureAsync(string key, IReadOnlyList<string> commandLine, long? term)
    {
        if (await script.RunAsync(commandLine, term).ConfigureAwait(false) is { } error)
            Failed(log, key, error);
    }

    [LoggerMessage(1801, LogLevel.Warning, "Cluster:Hooks:{Key} has failed: {Why}")]
    private static partial void Failed(ILogger log, string key, string why);
}
