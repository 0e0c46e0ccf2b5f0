using ActorCluster.Persistence;
using ActorCluster.Storage;
using Akka.Event;

namespace ActorCluster.Entities;

/// <summary>Writes a loaded entity's <see cref="TimerTable.Ensure"/>, for which no caller waits.</summary>
internal static class TimerRepair
{
    private static readonly TimeSpan s_retryAfter = TimeSpan.FromSeconds(5);

    /// <summary>Retries until the entity stops, and logs the first failure.</summary>
    public static async Task RunAsync(
        StoreStatement repair,
        JournalStore journal,
        ILoggingAdapter log,
        string entity,
        CancellationToken stopped
    )
    {
        for (var isFirst = true; !stopped.IsCancellationRequested; isFirst = false)
        {
            try
            {
                await journal.WriteAsync(new StatementWork(repair, CancellationToken.None)).ConfigureAwait(false);
                return;
            }
            catch (Exception cause)
            {
                if (isFirst)
                    log.Warning("{0} could not store its timer, and retries while loaded: {1}", entity, cause.Message);
            }

            await Task.Delay(s_retryAfter, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }
}
