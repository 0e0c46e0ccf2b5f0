using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Feed;
using ActorCluster.Files;
using ActorCluster.History;
using ActorCluster.Storage;
using Google.Protobuf;

namespace ActorCluster.Admin;

/// <summary>Implements <see cref="IRoomTransfers"/> on this node.</summary>
internal sealed class TransferClient(HistoryFeature history, FeedFeature feed, Audit audit) : IRoomTransfers
{
    public Task<PrefixContents> CountAsync(string prefix, CancellationToken cancel = default) =>
        RunAsync(prefix, action: null, (_, tenant) => tenant.CountAsync(cancel));

    public Task<TransferPass> SendAsync(
        string prefix,
        Stream target,
        TransferPass? after = null,
        CancellationToken cancel = default
    ) =>
        RunAsync(prefix, after is null ? "send rooms" : null, (site, tenant) =>
            new TransferSender(site, tenant, new(tenant, feed.Setups), target, cancel).SendAsync(after, isLast: false)
        );

    public Task<TransferPass> SendLastAsync(
        string prefix,
        Stream target,
        TransferPass? after = null,
        CancellationToken cancel = default
    ) =>
        RunAsync(prefix, "send the last of the rooms", (site, tenant) =>
            new TransferSender(site, tenant, new(tenant, feed.Setups), target, cancel).SendAsync(after, isLast: true)
        );

    public Task ReceiveAsync(string prefix, Stream source, CancellationToken cancel = default) =>
        RunAsync(prefix, "receive rooms", async (site, tenant) =>
        {
            await new TransferReceiver(site, tenant, source, cancel).ReceiveAsync().ConfigureAwait(false);
            return true;
        });

    public Task<bool> TryRemoveAsync(string prefix, CancellationToken cancel = default) =>
        RunAsync(prefix, "remove rooms", (site, tenant) =>
            TenantRemoval.TryRunAsync(site, tenant, new(tenant, feed.Setups), cancel)
        );

    /// <param name="prefix">The tenant's prefix.</param>
    /// <param name="action">The entry for the audit log; null for none.</param>
    /// <param name="run">The work.</param>
    private async Task<T> RunAsync<T>(string prefix, string? action, Func<HistorySite, TenantRows, Task<T>> run)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(prefix);
        try
        {
            var site = history.CurrentSite();
            if (!site.Journal.Store.IsPostgres)
                throw new HistoryException("A transfer needs PostgreSQL. On SQLite, use IChatHistory.");
            var tenant = new TenantRows(site.Journal.Store, prefix, [.. site.Journal.Bots.Ids]);
            var running = action is null
                ? run(site, tenant)
                : audit.RunAsync(
                    "the application",
                    $"{action} {prefix}",
                    () => run(site, tenant),
                    result =>
                        result is false ? new Outcome(false, "A feed handler is behind.") : new Outcome(true, "Done.")
                );
            return await running.ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is StoreUnavailableException or CallFailedException or DbException)
        {
            throw RoomCalls.ToPublicException(
                cause as CallFailedException ?? CallFailedException.OfStore(cause),
                isQuery: false
            );
        }
        catch (Exception cause)
            when (cause
                    is IOException
                        or InvalidDataException
                        or InvalidProtocolBufferException
                        or UploadException
                        or DownloadException
            )
        {
            throw new HistoryException($"The transfer of '{prefix}' has failed: {cause.Message}", cause);
        }
    }
}
