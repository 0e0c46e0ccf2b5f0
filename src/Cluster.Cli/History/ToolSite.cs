using System.CommandLine;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Upgrades;

namespace ActorCluster.Cli.History;

/// <summary>What the tool finds in the database of an export or an import.</summary>
internal sealed record ToolSite(StoreAddress Store, IReadOnlySet<string> Tables, EventRetention Retention)
{
    /// <inheritdoc cref="HistorySite.Accounts" />
    public IReadOnlySet<string>? Accounts { get; private init; }

    /// <summary>Whether no node and no import has used the database.</summary>
    public bool IsNew => Tables.Count == 0;

    /// <summary>
    /// The retention is that of the running nodes, or else of the environment or the last node.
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
        catch (UnusedDatabaseException)
        {
            return site;
        }
    }

    /// <summary>Creates the missing tables, as a starting node does.</summary>
    public Task PrepareAsync()
    {
        return IsNew
            ? ClusterSchema.PrepareAsync(Store, TakeOver.Unlogged(Store), Reject)
            : StorePreparation.RunAsync(Store, ClusterSchema.All, Reject);

        static void Reject(string reason) => throw new RejectionException($"{reason}. Try again.");
    }

    /// <summary>Opens the database. Dispose the journal, and the writer if it was used.</summary>
    public HistorySite Open(ParseResult parseResult)
    {
        var journal = new RoomJournal(Store, () => Retention);
        FileOption.Configure(parseResult, journal.Files.Contents);
        return new(journal, new JournalStore(Store), Retention, DateTimeOffset.UtcNow) { Accounts = Accounts };
    }

    private static ToolSite WithoutNodes(StoreAddress store, EventRetention? last)
    {
        var options = new ClusterOptions();
        if (last is not null)
            (options.Retention.JournalAge, options.Retention.JournalRows) = last;
        var settings = NodeEnvironment.Read("Cluster:Retention:");
        if (ClusterOptionsBinder.Bind(options, settings) is [var error, ..])
            throw new RejectionException(error);
        return new(store, new HashSet<string>(), new(options.Retention.JournalAge, options.Retention.JournalRows));
    }

    private static async Task<ToolSite> WithNodesAsync(StoreView view)
    {
        await view.RejectTooOldNodesAsync().ConfigureAwait(false);
        var running = await view.RunningNodesAsync().ConfigureAwait(false);
        var last = (await view.RowsAsync("roles", "ac_life", "ORDER BY place DESC").ConfigureAwait(false))
            .Select(node => EventRetention.AnnouncedIn($"{node!["roles"]}"))
            .FirstOrDefault(retention => retention is not null);
        var site = WithoutNodes(view.Address, last);
        return site with
        {
            Tables = view.Tables,
            Accounts = await AccountsAsync(view).ConfigureAwait(false),
            Retention = EventRetention.LongestOf([
                .. running.Select(node => EventRetention.AnnouncedIn(node.Roles)).OfType<EventRetention>(),
            ]) ?? site.Retention,
        };
    }

    /// <summary>Returns the ids of ASP.NET Core Identity's accounts, if a member shows that they are the users' ids.</summary>
    private static async Task<HashSet<string>?> AccountsAsync(StoreView view)
    {
        if (!view.Tables.IsSupersetOf(["AspNetUsers", RoomSchema.Members]))
            return null;
        var select = $"""SELECT CAST("Id" AS TEXT) FROM {view.Address.Table("\"AspNetUsers\"")}""";
        var member = $"SELECT 1 FROM {view.Address.Table(RoomSchema.Members)} WHERE user_name IN ({select}) LIMIT 1";
        return await view.Db.ScalarAsync(member).ConfigureAwait(false) is null
            ? null
            : [.. await view.Db.ReadAsync(row => row.GetString(0), select).ConfigureAwait(false)];
    }
}
