using System.Runtime.ExceptionServices;
using ActorCluster.Storage;

namespace ActorCluster.Background;

/// <summary>Keeps one failing item of a background task's step from holding up the others.</summary>
internal static class EachItem
{
    /// <summary>Runs all items, and then throws the first failure. An outage of the database ends it at once.</summary>
    public static async Task RunAsync<T>(IEnumerable<T> items, Func<T, Task> run, CancellationToken stop)
    {
        ExceptionDispatchInfo? failure = null;
        foreach (var item in items)
        {
            stop.ThrowIfCancellationRequested();
            try
            {
                await run(item).ConfigureAwait(false);
            }
            catch (Exception cause) when (!StoreErrors.IsOutage(cause))
            {
                failure ??= ExceptionDispatchInfo.Capture(cause);
            }
        }
        failure?.Throw();
    }
}
