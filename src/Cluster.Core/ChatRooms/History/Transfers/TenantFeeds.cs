using System.Diagnostics;
using ActorCluster.ChatRooms;
using ActorCluster.Feed;
using ActorCluster.Persistence;
using ActorCluster.Storage;

namespace ActorCluster.History;

/// <summary>Says how far the feed handlers of the running nodes have processed a tenant's events.</summary>
/// <remarks>
/// A transfer waits for ordinary handlers, so what they write is copied too. It cannot wait for notices, which become
/// due much later and depend on what users read meanwhile. The other cluster sends those.
/// </remarks>
/// <param name="tenant">The tenant.</param>
/// <param name="known">This node's handlers.</param>
internal sealed class TenantFeeds(TenantRows tenant, IReadOnlyList<FeedSetup> known)
{
    private static readonly TimeSpan s_pollInterval = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan s_stallMax = TimeSpan.FromSeconds(15);

    public async Task<bool> IsHandledAsync() =>
        await FirstUnhandledAsync(PendingNotices.None).ConfigureAwait(false) is null;

    /// <summary>Returns the position up to which all notices of a kind are sent.</summary>
    public async Task<long> NoticedUpToAsync(PendingNotices kind) =>
        (await FirstUnhandledAsync(kind).ConfigureAwait(false))?.Position - 1 ?? long.MaxValue;

    /// <summary>Waits until the ordinary handlers have processed the events up to a position.</summary>
    /// <exception cref="HistoryException">One of them makes no progress.</exception>
    public async Task WaitAsync(long position, CancellationToken cancel)
    {
        var (last, since) = (0L, Stopwatch.StartNew());
        while (
            await FirstUnhandledAsync(PendingNotices.None).ConfigureAwait(false) is { } first
            && first.Position <= position
        )
        {
            if (first.Position != last)
                (last, since) = (first.Position, Stopwatch.StartNew());
            if (since.Elapsed > s_stallMax)
                throw new HistoryException(
                    $"Feed handler '{first.Handler}' is stuck or far behind. See: actorcluster feed"
                );
            await Task.Delay(s_pollInterval, cancel).ConfigureAwait(false);
        }
    }

    /// <summary>
    /// A stuck event of another tenant holds a handler's cursor back, so the cursor alone does not tell.
    /// </summary>
    private async Task<Unhandled?> FirstUnhandledAsync(PendingNotices kind)
    {
        var store = tenant.Store;
        var select = $"""
            SELECT name, position FROM {store.Table(FeedCursorTable.Name)} c
            WHERE name = ANY(@known) OR EXISTS (
                SELECT 1 FROM {store.Table("ac_controller_host")} h JOIN {store.Table("ac_life")} l ON l.id = h.life
                WHERE h.name = '{FeedFeature.ControllerPrefix}' || c.name AND l.state = 'In')
            """;
        var cursors = await tenant
            .Reader.ReadAsync(new(select, ("known", known.Select(setup => setup.Name).ToArray())), row =>
                (Name: row.GetString(0), Position: row.GetInt64(1))
            )
            .ConfigureAwait(false);
        await using var connection = new StoreConnection(store);
        List<Unhandled> found = [];
        foreach (var (name, cursor) in cursors)
        {
            if ((known.FirstOrDefault(setup => setup.Name == name)?.Notices ?? PendingNotices.None) != kind)
                continue;
            var progress = await connection
                .ReadAsync(db => new FeedProgressTable(store).LoadAsync(db, name, cursor))
                .ConfigureAwait(false);
            var unhandled = $"""
                SELECT min(ordering + 0) FROM {tenant.Journal}
                WHERE (ordering > {progress.ReadTo} OR ordering IN ({FeedReader.ListOf(progress.Waiting.Append(0))}))
                    AND {TenantRows.Owns("persistence_id")}
                """;
            if (await tenant.NumberAsync(unhandled).ConfigureAwait(false) is > 0 and var position)
                found.Add(new(name, position));
        }

        return found.MinBy(unhandled => unhandled.Position);
    }

    private sealed record Unhandled(string Handler, long Position);
}
