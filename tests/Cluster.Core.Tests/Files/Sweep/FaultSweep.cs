using ActorCluster.Backups;
using ActorCluster.ChatRooms;
using ActorCluster.Entities;
using ActorCluster.Files;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using Xunit.Abstractions;

namespace ActorCluster.Tests.Files.Sweep;

/// <summary>
/// Fails the first operation of a command on a store, a disk or the database, then the second, and so on: once with an
/// error, and once with the end of the process. Then it repeats the command. No acknowledged file may be lost, no
/// erased one may be left, and no result may claim more than was done.
/// </summary>
/// <param name="output">Gets the number of runs.</param>
/// <param name="postgres">Null for SQLite.</param>
/// <param name="s3">Null for a folder.</param>
internal sealed class FaultSweep(ITestOutputHelper output, PostgresServer? postgres, SeaweedServer? s3)
    : IAsyncDisposable
{
    private const string Room = "lobby";

    private readonly DirectoryInfo _root = Directory.CreateTempSubdirectory("actorcluster-sweep-");
    private readonly List<(RoomFile File, string User, long Seq)> _files = [];
    private readonly List<RoomFile> _uploaded = [];
    private FileSite _origin = null!;
    private SweepSite _site = null!;
    private SweepSite? _restored;
    private string? _restoredDatabase;
    private string _backup = "";

    public static TheoryData<string> Commands =>
        ["upload", "deletion", "erasure", "move", "move back", "backup", "restore", "put-back"];

    private IEnumerable<RoomFile> All => _files.Select(sent => sent.File);

    private string Shelf => Path.Combine(_root.FullName, "shelf");

    /// <param name="name">One of <see cref="Commands"/>.</param>
    /// <param name="pointsMax">How many operations are failed at most. They are spread evenly.</param>
    public async Task RunAsync(string name, int pointsMax = int.MaxValue)
    {
        await FillAsync();
        var command = CommandOf(name);
        var clean = new FaultInjector(-1, endsProcess: false, postgres is not null);
        await TryAsync(command, clean);
        // Of the operations that count each table's rows, two are enough.
        var points = clean
            .Seen.Index()
            .GroupBy(point => FaultInjector.ShapeOf(point.Item))
            .SelectMany(same => FaultInjector.CountsATable(same.First().Item) ? same.Take(2) : same)
            .ToList();
        Assert.True(points.Count > 3, $"{name} has only {points.Count} operations.");
        if (points.Count > pointsMax)
            points = [.. Enumerable.Range(1, pointsMax).Select(i => points[i * points.Count / (pointsMax + 1)])];
        foreach (var (at, _) in points)
        {
            foreach (var endsProcess in (bool[])[false, true])
            {
                var injector = new FaultInjector(at, endsProcess, postgres is not null);
                if (await Record.ExceptionAsync(() => TryAsync(command, injector)) is not { } violation)
                    continue;
                var fault = endsProcess ? "the process ends at" : "an error in";
                Assert.Fail($"{name}, {fault} operation {at}, {injector.Seen.ElementAtOrDefault(at)}: {violation}");
            }
        }

        output.WriteLine($"sweep: {name}: {points.Count} of {clean.Seen.Count} operations, {2 * points.Count} runs");
    }

    public async ValueTask DisposeAsync()
    {
        _restored?.Dispose();
        _site?.Dispose();
        if (_origin is not null)
            await _origin.DisposeAsync();
        _root.Remove();
    }

    private async Task TryAsync(Command command, FaultInjector injector)
    {
        await _site.ResetAsync();
        _uploaded.Clear();
        await command.Prepare();
        await command.Check(await injector.RunAsync(command.Run));
        var isDone = await command.Run();
        Assert.True(isDone, "The second run has failed.");
        await command.Check(isDone);
        await command.Later();
    }

    private Command CommandOf(string name) =>
        name switch
        {
            "upload" => new(
                () => OnNodeAsync(UploadAsync),
                _ => _site.ExpectReadableAsync([.. All, .. _uploaded]),
                TidyAsync([])
            ),
            "deletion" => Deletion(),
            "erasure" => new(() => OnNodeAsync(EraseAsync), isDone => ExpectGoneAsync(isDone, OfAnn), TidyAsync(OfAnn)),
            "move" => Move(_site.Store.Name),
            "move back" => Move("database"),
            "backup" => new(
                () => ToolAsync(_site, "backup", Shelf, "--keep", "1"),
                ExpectBackupAsync,
                () => Task.CompletedTask
            )
            {
                Prepare = () => Task.Run(ResetShelf),
            },
            "restore" => new(RestoreAsync, ExpectRestoredAsync, TidyRestoredAsync) { Prepare = NewPlaceAsync },
            _ => new(
                () => ToolAsync(_site, "files", "put-back", _backup),
                isDone => _site.ExpectReadableAsync(isDone ? All : []),
                TidyAsync([])
            )
            {
                Prepare = async () =>
                {
                    foreach (var key in await _site.ObjectsAsync())
                        await _site.Store.DeleteAsync(key, default);
                },
            },
        };

    private RoomFile[] OfAnn => [.. _files.Where(sent => sent.User == "ann").Select(sent => sent.File)];

    private Func<Task> TidyAsync(RoomFile[] gone) =>
        async () =>
        {
            await _site.TidyLaterAsync();
            await _site.ExpectReadableAsync([.. All.Except(gone), .. _uploaded]);
        };

    /// <summary>True if it has said that it is done.</summary>
    private async Task<bool> OnNodeAsync(Func<RoomFiles, Task> work)
    {
        using var node = _site.NewNode();
        try
        {
            await work(node);
            return true;
        }
        catch (CallFailedException)
        {
            return false;
        }
    }

    private static async Task<bool> ToolAsync(SweepSite site, params string[] words)
    {
        var (code, said) = await site.ToolAsync(words);
        Assert.True(code is 0 or 1 or 64 && said.Length > 0, $"{code}: {said}");
        return code == 0;
    }

    private async Task UploadAsync(RoomFiles node) =>
        _uploaded.Add(
            (
                await new FileUpload(Room, "ann", "new.bin", 777).StoreAsync(
                    node,
                    new MemoryStream(FileSite.Content(777)),
                    default
                )
            )!
        );

    /// <summary>
    /// The message's commit has deleted the file's row. The deletion is done once a clean-up has nothing to report.
    /// </summary>
    private Command Deletion()
    {
        var (file, _, seq) = _files[^1];
        return new(() => OnNodeAsync(DeleteAsync), isDone => ExpectGoneAsync(isDone, [file]), TidyAsync([file]))
        {
            Prepare = () => _site.RunAsync($"DELETE FROM ac_file WHERE message = {seq}"),
        };

        async Task DeleteAsync(RoomFiles node)
        {
            await node.DropAsync([file]);
            if (node.NeedsCleanUp)
                await node.CleanUpAsync();
        }
    }

    /// <summary>The steps of an erasure that concern files, around the deletion of the user's messages.</summary>
    private async Task EraseAsync(RoomFiles node)
    {
        await node.WithdrawAllOfAsync("ann");
        foreach (var (file, _, seq) in _files.Where(sent => sent.User == "ann"))
        {
            await node.Contents.Tables.WriteAsync([node.Delete(Room, seq)]);
            await node.DropAsync([file]);
        }

        await node.DropAllOfAsync("ann", default);
    }

    private async Task ExpectGoneAsync(bool isDone, RoomFile[] gone)
    {
        await _site.ExpectReadableAsync(All.Except(gone));
        if (!isDone)
            return;
        var ids = string.Join(", ", gone.Select(file => $"'{file.Id}'"));
        Assert.Empty(
            (await _site.ReadAsync("id", $"saved_ac_file_object WHERE file IN ({ids})")).Intersect(
                await _site.ObjectsAsync()
            )
        );
        Assert.Empty(await _site.ReadAsync("file", $"ac_file_part WHERE file IN ({ids})"));
    }

    private Command Move(string target) =>
        new(
            () => ToolAsync(_site, "files", "move", "--to", target),
            async isDone =>
            {
                await _site.ExpectReadableAsync(All);
                var outside = await _site.ReadAsync("id", "ac_file_object WHERE state = 'current'");
                if (isDone)
                    Assert.Equal(target == "database" ? 0 : _files.Count, outside.Count);
            },
            TidyAsync([])
        );

    private void ResetShelf()
    {
        if (Directory.Exists(Shelf))
            Directory.Delete(Shelf, recursive: true);
        foreach (var file in Directory.GetFiles(_backup, "*", SearchOption.AllDirectories))
        {
            var copy = Path.Combine(Shelf, Path.GetRelativePath(Path.GetDirectoryName(_backup)!, file));
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(file, copy);
        }
    }

    /// <summary>Whatever has a backup's name is sound, and one of them has all files.</summary>
    private async Task ExpectBackupAsync(bool isDone)
    {
        var backups = Directory.GetDirectories(Shelf, "*Z").Order().Select(Backup.Open).ToList();
        foreach (var backup in backups)
            await backup.VerifyAsync(default);
        var outside = await _site.ReadAsync("file", "ac_file_object");
        Assert.Contains(isDone ? [backups.Single()] : backups, backup =>
            outside.All(id =>
                new FileInfo(Path.Combine(backup.Folder, "files", id)) is { Exists: true } copy
                && copy.Length == All.Single(f => f.Id == id).Bytes
            )
        );
        if (isDone)
            Assert.NotEqual(Path.GetFileName(_backup), Path.GetFileName(backups[0].Folder));
    }

    private async Task NewPlaceAsync()
    {
        if (_restored is not null)
            await _restored.ResetObjectsAsync();
        var database = _restored?.Address.IsPostgres == true ? _restoredDatabase : NewDatabase();
        if (_restored?.Address.IsPostgres == true)
            await _restored.RunAsync("DROP SCHEMA IF EXISTS actorcluster CASCADE");
        _restored?.Dispose();
        _restoredDatabase = database;
        _restored = SiteOf(
            database ?? Path.Combine(_root.FullName, Path.GetRandomFileName(), "cluster.db"),
            NewOptions()
        );
    }

    /// <summary>A restore that was whole, and only lost its last answer, rejects a second run.</summary>
    private async Task<bool> RestoreAsync()
    {
        var (code, said) = await _restored!.ToolAsync("restore", _backup);
        return code == 0 || said.Contains("will not be overwritten", StringComparison.Ordinal);
    }

    /// <summary>A database on which a node would start has all its files.</summary>
    private async Task ExpectRestoredAsync(bool isDone)
    {
        HashSet<string> tables = [];
        if (_restored!.Address.File is not { } file || File.Exists(file))
        {
            using var database = await BulkConnection.OpenAsync(_restored.Address, writes: true);
            tables = await database.TablesAsync();
        }

        var wouldServe = tables.Count > 0 && !tables.Contains(StorePreparation.RestoreMarkerTable);
        Assert.True(wouldServe || !isDone, "It says that it is done.");
        if (wouldServe)
            await _restored.ExpectReadableAsync(All);
    }

    private async Task TidyRestoredAsync()
    {
        await _restored!.TidyLaterAsync();
        await _restored.ExpectReadableAsync(All);
        await _site.ExpectReadableAsync(All);
    }

    /// <summary>
    /// A real node stores one file of Ann in the database, and then one of Bob and two of Ann in the store.
    /// </summary>
    private async Task FillAsync()
    {
        var options = NewOptions();
        var store = options.Store;
        options.Store = "database";
        _origin = await new FileSite(output, options, NewDatabase()).StartAsync();
        await SendAsync(ForwardStream.PieceBytes + 1, "ann");
        options.Store = store;
        await _origin.RestartAsync();
        foreach (var (bytes, user) in ((int, string)[])[(1_001, "bob"), (1_002, "ann"), (1_003, "ann")])
            await SendAsync(bytes, user);
        await _origin.StopAsync();
        _backup = await _origin.BackUpAsync();
        _site = SiteOf(_origin.Database, options);
        await _site.SaveAsync();

        async Task SendAsync(int bytes, string user)
        {
            var (id, seq) = await _origin.SendAsync(bytes, user);
            _files.Add((new RoomFile(id, "", "", bytes), user, seq));
        }
    }

    private SweepSite SiteOf(string database, FileStoreOptions options) =>
        postgres is null
            ? new(StoreLocation.Resolve(new() { Sqlite = database }), $"sqlite:{database}", options)
            : new(StoreLocation.Resolve(new() { Postgres = database }), $"postgres:{database}", options);

    private FileStoreOptions NewOptions() =>
        s3 is null
            ? new() { Store = "folder", Folder = _root.CreateSubdirectory(Path.GetRandomFileName()).FullName }
            : new() { Store = "s3", S3 = s3.OptionsFor(Path.GetRandomFileName()) };

    /// <summary>Null for SQLite.</summary>
    private string? NewDatabase()
    {
        if (postgres is null)
            return null;
        var name = PostgresServer.NewSchema();
        postgres.Execute($"CREATE DATABASE {name}");
        return $"{postgres.ConnectionString};Database={name}";
    }

    /// <param name="Run">True if it says that it is done.</param>
    /// <param name="Check">What must hold after a run that has said so, or not.</param>
    /// <param name="Later">What must hold after the second run, once nodes have cleaned up.</param>
    private sealed record Command(Func<Task<bool>> Run, Func<bool, Task> Check, Func<Task> Later)
    {
        public Func<Task> Prepare { get; init; } = () => Task.CompletedTask;
    }
}
