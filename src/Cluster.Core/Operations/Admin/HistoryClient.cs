using System.Data.Common;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.History;
using ActorCluster.Storage;

namespace ActorCluster.Admin;

/// <summary>Implements <see cref="IChatHistory"/> on this node.</summary>
internal sealed class HistoryClient(HistoryFeature history, Audit audit) : IChatHistory
{
    public Task<HistoryReport> ExportAsync(
        string folder,
        HistoryExportOptions? options = null,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(folder);
        return RunAsync("history export", folder, site =>
            new HistoryExport(site.Journal, folder, options ?? new()).RunAsync(cancel)
        );
    }

    public Task<HistoryReport> ImportAsync(
        string path,
        HistoryImportOptions? options = null,
        CancellationToken cancel = default
    )
    {
        ArgumentException.ThrowIfNullOrEmpty(path);
        return RunAsync(options?.IsDryRun == true ? "history import --dry-run" : "history import", path, site =>
            ImportRun.ImportAsync(site, path, ArchiveReader.Read, options ?? new(), cancel)
        );
    }

    private async Task<HistoryReport> RunAsync(string action, string path, Func<HistorySite, Task<HistoryReport>> run)
    {
        try
        {
            var site = history.CurrentSite();

            // Files are read and written synchronously.
            return await audit
                .RunAsync(
                    "the application",
                    action,
                    () => Task.Run(() => run(site)),
                    report => new Outcome(true, $"{report.Rooms} rooms, {report.Messages} messages.")
                )
                .ConfigureAwait(false);
        }
        catch (Exception cause) when (cause is StoreUnavailableException or CallFailedException or DbException)
        {
            throw RoomCalls.ToPublicException(
                cause as CallFailedException ?? CallFailedException.OfStore(cause),
                isQuery: false
            );
        }
        catch (Exception cause) when (ArchiveFolder.IsReadError(cause))
        {
            throw new HistoryException($"{path}: {cause.Message}", cause);
        }
    }
}
