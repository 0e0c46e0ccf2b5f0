using System.Diagnostics;
using ActorCluster.Controller;
using ActorCluster.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hooks;

/// <summary>The hooks of one incarnation. Each start that was tried is followed by its stop.</summary>
internal sealed partial class NodeHooks(HookOptions options, Script script, Action<string> tell, ILogger log)
{
    private const int Tries = 3;

    private static readonly TimeSpan UnfitFor = TimeSpan.FromMinutes(5);
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(50);

    private Task _controllerStop = Task.CompletedTask;
    private int _failures;
    private long _failedAt;

    /// <summary>The controller's start fails here again and again: others are to have it for a while.</summary>
    public bool IsUnfit => _failures >= Tries && Stopwatch.GetElapsedTime(_failedAt) < UnfitFor;

    /// <summary>For the doctor; null for nothing.</summary>
    public string? Warning =>
        IsUnfit
            ? $"Cluster:Hooks:ControllerStart fails on {script.Node}, which leaves the controller to others for {UnfitFor.TotalMinutes} minutes."
            : null;

    /// <exception cref="ClusterStartException">The hook has failed.</exception>
    public async Task StartAsync(CancellationToken stop)
    {
        var fault = await script.RunAsync(options.NodeStart, stop: stop).ConfigureAwait(false);
        stop.ThrowIfCancellationRequested();
        if (fault is not null)
            throw new ClusterStartException($"Cluster:Hooks:NodeStart has failed: {fault}. Fix or remove the hook.");
    }

    public async Task StopAsync()
    {
        await _controllerStop.ConfigureAwait(false);
        await TryAsync(nameof(options.NodeStop), options.NodeStop, null).ConfigureAwait(false);
    }

    /// <summary>Runs the controller's work between its hooks.</summary>
    public async Task AroundAsync(ControllerTerm term, Func<Task> work, CancellationToken stop)
    {
        await _controllerStop.WaitAsync(stop).ConfigureAwait(false);
        try
        {
            var fault = await script.RunAsync(options.ControllerStart, term.Token, stop).ConfigureAwait(false);
            stop.ThrowIfCancellationRequested();
            (_failedAt, _failures) = (Stopwatch.GetTimestamp(), fault is null ? 0 : _failures + 1);
            if (_failures == Tries)
                tell($"{Warning} {fault}.");
            if (fault is not null)
                throw new InvalidOperationException($"Cluster:Hooks:ControllerStart has failed: {fault}.");
            await work().ConfigureAwait(false);
        }
        finally
        {
            // Work that outlasts its term ends the process: from then on the hook goes on by itself.
            _controllerStop = TryAsync(nameof(options.ControllerStop), options.ControllerStop, term.Token);
            while (!_controllerStop.IsCompleted && !term.IsOver)
                await Task.WhenAny(_controllerStop, Task.Delay(LookEvery, CancellationToken.None))
                    .ConfigureAwait(false);
        }
    }

    private async Task TryAsync(string key, IReadOnlyList<string> words, long? term)
    {
        if (await script.RunAsync(words, term).ConfigureAwait(false) is { } fault)
            Failed(log, key, fault);
    }

    [LoggerMessage(1801, LogLevel.Warning, "Cluster:Hooks:{Key} has failed: {Why}")]
    private static partial void Failed(ILogger log, string key, string why);
}
