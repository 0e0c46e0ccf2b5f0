using System.Collections.Concurrent;
using ActorCluster.Membership;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Lifecycle;

/// <summary>
/// A group of background loops that are stopped together. If a loop throws, the exception is logged and the loop is
/// restarted. Thread-safe.
/// </summary>
internal sealed class BackgroundLoops
{
    private static readonly TimeSpan RestartDelay = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentBag<Task> _loops = [];

    public void Start(Func<CancellationToken, Task> run, ILogger log) =>
        _loops.Add(
            Task.Run(async () =>
            {
                for (; ; await Task.Delay(RestartDelay, _stop.Token).ConfigureAwait(false))
                {
                    try
                    {
                        await run(_stop.Token).ConfigureAwait(false);
                        return;
                    }
                    catch (Exception cause) when (!_stop.IsCancellationRequested)
                    {
                        log.BackgroundLoopFailed(cause);
                    }
                }
            })
        );

    public async Task StopAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_loops).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
