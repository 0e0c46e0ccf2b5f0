using ActorCluster.Backups;
using ActorCluster.ChatRooms;
using ActorCluster.Common;
using ActorCluster.Files;
using ActorCluster.Hosting;
using ActorCluster.Storage;
using ActorCluster.Tests.Cli;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files;

/// <summary>
/// A database with the room "lobby", and the tool with the same settings. <see cref="StartAsync"/> runs a node on it.
/// Where a test is about the stores or the tool, <see cref="OpenAsync"/> does without one.
/// </summary>
internal sealed class FileSite : IAsyncDisposable
{
    private readonly TestCluster _cluster;
    private readonly FileStoreOptions _options;
    private ILobby _lobby = null!;

    /// <param name="output">Gets the node's log.</param>
    /// <param name="options">Read when a node starts, and by each call of the tool.</param>
    /// <param name="database">A connection string of PostgreSQL; null for a new SQLite file.</param>
    public FileSite(ITestOutputHelper output, FileStoreOptions options, string? database = null)
    {
        _options = options;
        _cluster = new TestCluster(output)
        {
            Times = times =>
                times with
                {
                    DiagnosticsInterval = TimeSpan.FromSeconds(1),
                    TaskFailureReportedAfter = TimeSpan.Zero,
                    FileStoreInterval = StoreInterval ?? times.FileStoreInterval,
                },
            Services = (_, services) =>
            {
                services.AddS3FileStore();
                if (OwnStore is not null)
                    services.AddSingleton(OwnStore);
            },
            Settings = (_, node) =>
            {
                node.Files = options;
                node.Backup = Schedule;
                node.Secret = Secret;
            },
        };
        Database = database ?? _cluster.Store;
        Address = StoreLocation.Resolve(database is null ? new() { Sqlite = Database } : new() { Postgres = database });
    }

    public string Secret { get; set; } = "the secret of the original";

    /// <summary>Read when a node starts.</summary>
    public BackupOptions Schedule { get; } = new();

    /// <summary>Read when a node starts.</summary>
    public TimeSpan? StoreInterval { get; set; }

    /// <summary>The application's own store. Read when a node starts.</summary>
    public IFileStore? OwnStore { get; set; }

    public string Database { get; }

    public StoreAddress Address { get; }

    public string Folder => _cluster.Folder;

    public string StoreOption => Address.IsPostgres ? $"postgres:{Database}" : $"sqlite:{Database}";

    public string Backups => Path.Combine(Folder, "backups");

    public TestNode Node { get; private set; } = null!;

    public IChatRooms Rooms => Node.Rooms;

    public RoomFiles Files => _lobby.Files;

    public static byte[] Content(int bytes)
    {
        var content = new byte[bytes];
        new Random(bytes).NextBytes(content);
        return content;
    }

    /// <summary>Starts the node, and waits for nothing.</summary>
    public void Launch() => _lobby = new NodeLobby(Node = _cluster.Start("node", Database));

    public async Task<FileSite> StartAsync()
    {
        Launch();
        await Node.ServesWithAsync();
        await Rooms.JoinAsync("lobby", "ann");
        return this;
    }

    /// <inheritdoc cref="BareLobby" />
    public async Task<FileSite> OpenAsync()
    {
        _lobby = await BareLobby.OpenAsync(Address, _options, Secret);
        return this;
    }

    public Task StopAsync() => _lobby.StopAsync();

    public Task MarkedAsync() =>
        TestCluster.UntilAsync(
            "the node has marked its store",
            () =>
                AskAsync(
                    $"""
                    SELECT count(*) FROM {Address.Table(FileTables.MarkersName)} m, {Address.Table(
                        FileTables.MarkersName
                    )} p
                    WHERE m.store NOT LIKE '% %' AND (p.store = m.store || ' place' OR m.store NOT IN ('folder', 's3'))
                    """
                ),
            count => count is > 0L
        );

    public async Task RestartAsync()
    {
        await StopAsync();
        await (_lobby is BareLobby ? OpenAsync() : StartAsync());
    }

    /// <summary>Sends a message with the file that <see cref="Content"/> gives for that length.</summary>
    public Task<(string Id, long Seq)> SendAsync(int bytes, string user = "ann") =>
        _lobby.SendAsync(user, "会議 plan+é.pdf", Content(bytes));

    /// <inheritdoc cref="ILobby.DeleteAsync" />
    public Task DeleteAsync(long seq) => _lobby.DeleteAsync(seq);

    public Task<byte[]?> DownloadAsync(string id) => _lobby.DownloadAsync(id);

    public async Task ExpectAsync(string id, int bytes)
    {
        var content = await DownloadAsync(id);
        Assert.True(
            content is not null && content.AsSpan().SequenceEqual(Content(bytes)),
            $"The file of {bytes} bytes has {content?.Length}."
        );
    }

    public Task TidyAsync() => Files.CleanUpAsync();

    /// <summary>Tidies as two days later.</summary>
    public async Task TidyLaterAsync()
    {
        foreach (var table in (string[])[FileTables.FilesName, FileTables.ObjectsName])
            await AskAsync(
                $"UPDATE {Address.Table(table)} SET at = at - {(long)TimeSpan.FromDays(2).TotalMilliseconds}"
            );
        await TidyAsync();
    }

    public async Task<long> CountAsync(string table) =>
        (long)(await AskAsync($"SELECT count(*) FROM {Address.Table(table)}"))!;

    public async Task<object?> AskAsync(string sql)
    {
        await using var db = await Address.OpenAsync(SessionKind.Bulk);
        return await db.ScalarAsync(sql);
    }

    public Task<(int Code, string Said)> ToolAsync(params string[] words) =>
        ToolTests.RunAsync([
            .. words,
            "--store",
            StoreOption,
            .. OptionValues
                .Flatten(_options, "Cluster:Files")
                .SelectMany(setting => (string[])["--files", $"{setting.Key}={setting.Value}"]),
        ]);

    /// <summary>Runs the tool, which must succeed. Returns what it said.</summary>
    public async Task<string> RunAsync(params string[] words)
    {
        var (code, said) = await ToolAsync(words);
        Assert.True(code == 0, said);
        return said;
    }

    /// <summary>Runs the tool, which must end with that code and say all of those texts.</summary>
    public async Task ExpectToolAsync(string[] words, int code, params string[] texts)
    {
        var (found, said) = await ToolAsync(words);
        Assert.True(
            found == code && texts.All(text => said.Contains(text, StringComparison.Ordinal)),
            $"{found}: {said}"
        );
    }

    /// <summary>Makes a whole backup in <see cref="Backups"/>, and returns its folder.</summary>
    public async Task<string> BackUpAsync()
    {
        await RunAsync("backup", Backups);
        return Directory.GetDirectories(Backups).Max()!;
    }

    public Task WarnsAsync(string text) =>
        TestCluster.UntilAsync(
            $"the node warns of '{text}'",
            () => Node.Status.Findings.Select(finding => finding.Text),
            findings => findings.Any(finding => finding.Contains(text, StringComparison.Ordinal))
        );

    public async ValueTask DisposeAsync()
    {
        if (_lobby is BareLobby)
            await _lobby.StopAsync();
        await _cluster.DisposeAsync();
    }
}
