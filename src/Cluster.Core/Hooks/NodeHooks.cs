using ActorCluster.Controller;
using ActorCluster.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Hooks;

/// <summary>The hooks of one life. Each start that was tried is followed by its stop.</summary>
internal sealed partial class NodeHooks(HookOptions options, Script script, ILogger log)
{
    private static readonly TimeSpan LookEvery = TimeSpan.FromMilliseconds(50);

    private Task _controllerStop = Task.CompletedTask;

    /// <exception cref="ClusterStartException">The hook has failed.</exception>
    public async Task StartAsync(CancellationToken stop)
    {
        var fault = await script.RunAsync(options.NodeStart, stop: stop).ConfigureAwait(false);
        stop.ThrowIfCancellationRequested();
        if (fault is not null) throw new ClusterStartException($"Cluster:Hooks:NodeStart has failed: {fault}. Mend it, or remove it.");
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
            if (fault is not null) throw new InvalidOperationException($"Cluster:Hooks:ControllerStart has failed: {fault}.");
            await work().ConfigureAwait(false);
        }
        finally
        {
            // Work that outlasts its term ends the process: from then on the hook goes on by itself.
            _controllerStop = TryAsync(nameof(options.ControllerStop), options.ControllerStop, term.Token);
            while (!_controllerStop.IsCompleted && !term.IsOver) await Task.WhenAny(_controllerStop, Task.Delay(LookEvery, CancellationToken.None)).ConfigureAwait(false);
        }
    }

    private async Task TryAsync(string key, IReadOnlyList<string> words, long? term)
    {
        if (await script.RunAsync(words, term).ConfigureAwait(false) is { } fault) Failed(log, key, fault);
    }

    [LoggerMessage(1801, LogLevel.Warning, "Cluster:Hooks:{Key} has failed: {Why}")]
    private static partial void Failed(ILogger log, string key, string why);
}
