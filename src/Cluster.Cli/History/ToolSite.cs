using System.CommandLine;
using ActorCluster.Common;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Legacy;
using ActorCluster.Persistence;
using ActorCluster.Rooms;
using ActorCluster.Storage;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorCluster.Cli.History;

/// <summary>What the tool finds in the database of an export or an import.</summary>
internal sealed record ToolSite(StoreAddress Store, IReadOnlySet<string> Tables, EventRetention Retention)
{
    /// <inheritdoc cref="HistorySite.OlderNode" />
    public string? OlderNode { get; init; }

    /// <summary>False if the age is only the default, which must not hide anything from an export.</summary>
    public bool IsAgeKnown { get; init; }

    /// <summary>Whether no node and no import has used the database.</summary>
    public bool IsNew => Tables.Count == 0;

    /// <summary>
    /// The retention is that of the running nodes, or else of the environment, the last node, or the default.
    /// </summary>
    public static async Task<ToolSite> ReadAsync(StoreAddress store)
    {
        var site = WithoutNodes(store, last: null);
        if (!store.IsPostgres && !File.Exists(SqliteEngine.PathOf(store)))
            return site;
        try
        {
            return await StoreOption.ReadAsync(store, WithNodesAsync).ConfigureAwait(false);
        }
        catch (ClassicStoreException)
        {
            await using var connection = new StoreConnection(store);
            return await connection.ReadAsync(db => ClassicStore.Create(store, db).ExistsAsync()).ConfigureAwait(false)
                ? throw new RejectionException(
                    "the database is the classic engine's. Start a node on it first, which migrates it."
                )
                : site;
        }
    }

    /// <summary>Creates the missing tables, as a starting node does.</summary>
    public Task PrepareAsync()
    {
        var takeOver = ClassicRoom.CreateTakeOver(Store, _ => { }, NullLogger.Instance, TimeProvider.System);
        return IsNew
            ? ClusterSchema.PrepareAsync(Store, takeOver, Reject)
            : StorePreparation.RunAsync(Store, ClusterSchema.All, Reject);

        static void Reject(string reason) => throw new RejectionException($"{reason}. Try again.");
    }

    /// <summary>Opens the database. Dispose the journal, and the writer if it was used.</summary>
    public HistorySite Open(ParseResult parseResult)
    {
        var journal = new RoomJournal(Store, IsAgeKnown ? Retention.Age : TimeSpan.Zero);
        FileOption.Configure(parseResult, journal.Files.Contents);
        return new(journal, new JournalStore(Store), Retention, DateTimeOffset.UtcNow) { OlderNode = OlderNode };
    }

    private static ToolSite WithoutNodes(StoreAddress store, EventRetention? last)
    {
        var options = new ClusterOptions();
        if (last is not null)
            (options.Retention.JournalAge, options.Retention.JournalRows) = last;
        var settings = NodeEnvironment.Read("Cluster:Retention:");
        if (ClusterOptionsBinder.Bind(options, settings) is [var error, ..])
            throw new RejectionException(error);
        return new(store, new HashSet<string>(), new(options.Retention.JournalAge, options.Retention.JournalRows))
        {
            IsAgeKnown = last is not null || settings.ContainsKey("Cluster:Retention:JournalAge"),
        };
    }

    private static async Task<ToolSite> WithNodesAsync(StoreView view)
    {
        var running = await view.RunningNodesAsync().ConfigureAwait(false);
        var last = (await view.RowsAsync("roles", "ac_life", "ORDER BY place DESC").ConfigureAwait(false))
            .Select(node => HistoryFeature.RetentionIn($"{node!["roles"]}"))
            .FirstOrDefault(retention => retention is not null);
        var site = WithoutNodes(view.Address, last);
        return site with
        {
            Tables = view.Tables,
            Retention = EventRetention.StrictestOf([
                .. running.Select(node => HistoryFeature.RetentionIn(node.Roles)).OfType<EventRetention>(),
            ]) ?? site.Retention,
            OlderNode = running.Find(node => !CommaList.Split(node.Roles).Contains(HistoryFeature.Capability)).Name,
        };
    }
}
