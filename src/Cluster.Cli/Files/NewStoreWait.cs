using System.Diagnostics;
using ActorCluster.Files;

namespace ActorCluster.Cli.Files;

/// <summary>
/// After <c>files forget</c>, only a node may mark the store that takes the lost one's place, and does so at its next
/// check. This waits for that, so that <c>put-back</c> can follow at once.
/// </summary>
internal static class NewStoreWait
{
    private static readonly TimeSpan s_markedWithin = TimeSpan.FromSeconds(45);

    /// <summary>A node records the store's location right after its marker.</summary>
    private static readonly TimeSpan s_locatedWithin = TimeSpan.FromSeconds(2);

    public static async Task RunAsync(FileContents contents, Func<string, Task> note, CancellationToken cancel)
    {
        var tables = contents.Tables;
        if (contents.Stores.Preferred is not GuardedFileStore store)
            return;
        var isAwaited = await tables
            .ReadAsync(
                $"""
                SELECT 1 FROM {tables.Markers}
                WHERE store = @forgotten AND EXISTS (SELECT 1 FROM {tables.Store.Table("ac_life")} WHERE state = 'In')
                """,
                _ => true,
                ("forgotten", StoreMarker.ForgottenRow(store.Name))
            )
            .ConfigureAwait(false);
        if (isAwaited is [])
            return;
        if (!await IsMarkedAsync().ConfigureAwait(false))
            await note($"waiting until a node has accepted the new store '{store.Name}'").ConfigureAwait(false);
        await UntilAsync(IsMarkedAsync, s_markedWithin).ConfigureAwait(false);
        await UntilAsync(
                async () => await contents.Locations.FindMismatchesAsync().ConfigureAwait(false) is [],
                s_locatedWithin
            )
            .ConfigureAwait(false);

        async Task<bool> IsMarkedAsync() => await store.RecordedMarkerAsync().ConfigureAwait(false) is not null;

        async Task UntilAsync(Func<Task<bool>> isDone, TimeSpan limit)
        {
            for (var watch = Stopwatch.StartNew(); watch.Elapsed < limit && !await isDone().ConfigureAwait(false); )
                await Task.Delay(200, cancel).ConfigureAwait(false);
        }
    }
}
