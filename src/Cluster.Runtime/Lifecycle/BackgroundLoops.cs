using System.Collections.Concurrent;
using ActorCluster.Membership;
using Microsoft.Extensions.Logging;

namespace ActorCluster.Lifecycle;

/// <summary>Work in the background that is stopped together. One that throws is logged, and begun again. Thread-safe.</summary>
internal sealed class BackgroundLoops
{
    private static readonly TimeSpan AgainAfter = TimeSpan.FromSeconds(5);

    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentBag<Task> _all = [];

    public void Start(Func<CancellationToken, Task> run, ILogger log) =>
        _all.Add(
            Task.Run(async () =>
            {
                for (; ; await Task.Delay(AgainAfter, _stop.Token).ConfigureAwait(false))
                {
                    try
                    {
                        await run(_stop.Token).ConfigureAwait(false);
                        return;
                    }
                    catch (Exception cause) when (!_stop.IsCancellationRequested)
                    {
                        log.DutyFailed(cause);
                    }
                }
            })
        );

    public async Task StopAsync()
    {
        await _stop.CancelAsync().ConfigureAwait(false);
        await Task.WhenAll(_all).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }
}
