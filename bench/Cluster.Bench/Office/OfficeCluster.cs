using ActorCluster.ChatRooms;
using ActorCluster.Demo.Nodes;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Office;

/// <summary>Processes of the sample server or of the template, and their database.</summary>
internal sealed class OfficeCluster : IAsyncDisposable
{
    private const int RestSecondsMax = 300;

    private readonly PostgresServer? _postgres;
    private readonly NoticeReceiver? _notices;
    private readonly bool _isTemplate;

    public OfficeCluster(BenchOptions options, TempFolder folder, int nodes)
    {
        _postgres = options.Postgres ? PostgresServer.Durable() : null;
        Profile = options.Statements && _postgres is not null ? new(_postgres) : null;
        _isTemplate = options.IsTemplate;
        _notices = options.Inbox ? new() : null;
        Nodes = new NodeSet(
            nodes,
            options.Server ?? Servers.Sample,
            folder.Path,
            _postgres?.ConnectionString,
            _notices is null
                ? options.Settings
                : [.. options.Settings, .. _notices.Settings, "--Cluster:Inbox:Receipts=true"]
        );
    }

    public NodeSet Nodes { get; }

    public StatementProfile? Profile { get; }

    public IReadOnlyList<Uri> Addresses => [.. Enumerable.Range(0, Nodes.Count).Select(node => Nodes[node].Clients)];

    public long Notices => _notices?.Count ?? 0;

    public int[] Processes => [.. Enumerable.Range(0, Nodes.Count).Select(Nodes.ProcessOf)];

    private StoreAddress Store =>
        _postgres is null
            ? StoreLocation.ForSqliteFile(Nodes.StoreFile)
            : new StoreAddress(true, _postgres.ConnectionString, "actorcluster");

    /// <summary>Runs a query for one number on PostgreSQL.</summary>
    public long Count(string sql) => (long)_postgres!.Execute($"SELECT ({sql})::bigint")!;

    public async Task StartAsync(Floor floor, int unread)
    {
        await Nodes.StartAllAsync(default).ConfigureAwait(false);
        var store = Store;
        await UnreadHistory.WriteAsync(store, floor, unread).ConfigureAwait(false);
        _postgres?.Execute($"ANALYZE {store.Table(JournalSchema.Journal)}, {store.Table(RoomSchema.Members)}");
        await RestAsync().ConfigureAwait(false);
    }

    /// <summary>Signs the devices in, and has everybody open the page and a room.</summary>
    public async Task WelcomeAsync(Workday day)
    {
        if (_isTemplate)
        {
            var users = day.Devices.Select(device => device.User).Distinct().ToList();
            var cookies = await TemplateAccounts.LogInAsync(Store, Addresses[0], users).ConfigureAwait(false);
            foreach (var device in day.Devices)
                device.Cookie = cookies[device.User];
        }

        await day.ArriveAsync().ConfigureAwait(false);
    }

    /// <summary>As <see cref="Window.Open"/>, but with the CPU time of the nodes and the database alone.</summary>
    public Func<double, (Window Window, double DatabaseCores)> OpenWindow()
    {
        var backends =
            _postgres?.Execute("SELECT array_agg(pid) FROM pg_stat_activity WHERE pid <> pg_backend_pid()") as int[]
            ?? [];
        var (own, database) = (Environment.CpuUsage.TotalTime, backends.Select(Window.OfProcess).ToList());
        var close = Window.Open(Processes);
        return operations =>
        {
            var window = close(operations);
            var ofNodes = window.CpuSeconds - (Environment.CpuUsage.TotalTime - own).TotalSeconds;
            // A backend that has ended has no time any more.
            var ofDatabase = backends.Zip(database, (id, before) => Math.Max(0, Window.OfProcess(id) - before)).Sum();
            return (window with { CpuSeconds = ofNodes + ofDatabase }, ofDatabase / window.Seconds);
        };
    }

    public async ValueTask DisposeAsync()
    {
        await Nodes.DisposeAsync().ConfigureAwait(false);
        _postgres?.Dispose();
        if (_notices is not null)
            await _notices.DisposeAsync().ConfigureAwait(false);
    }

    /// <summary>Waits until the nodes have indexed the history, which shows in their CPU time.</summary>
    private async Task RestAsync()
    {
        for (var (seconds, quiet) = (0, 0); quiet < 2 && seconds < RestSecondsMax; seconds++)
        {
            var close = OpenWindow();
            await Task.Delay(1_000).ConfigureAwait(false);
            quiet = close(1).Window.CpuSeconds < 0.15 + (0.1 * Nodes.Count) ? quiet + 1 : 0;
        }
    }
}
