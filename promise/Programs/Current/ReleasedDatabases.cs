using System.Formats.Tar;
using System.IO.Compression;
using ActorCluster.Tests.Shared;
using Promise.Stores;

namespace Promise.Current;

/// <summary>Databases and backups that a release wrote with every feature in use, and what it answered on them.</summary>
/// <param name="build">Writes them, or has to open them.</param>
/// <param name="release">The folder of the release.</param>
/// <param name="folder">Where copies go.</param>
internal sealed class ReleasedDatabases(Build build, string release, string folder)
{
    public IEnumerable<Check> Checks() =>
    [
        new($"The SQLite file of {Path.GetFileName(release)} opens whole", OpenSqliteAsync),
        new($"The PostgreSQL dump of {Path.GetFileName(release)} opens whole", OpenPostgresAsync),
        new($"The SQLite backup of {Path.GetFileName(release)} is restored whole into PostgreSQL", () => RestoreAsync("sqlite")),
        new($"The PostgreSQL backup of {Path.GetFileName(release)} is restored whole", () => RestoreAsync("postgres")),
    ];

    public async Task WriteAsync()
    {
        var file = Path.Combine(folder, "sqlite", "cluster.db");
        await WriteAsync("sqlite", $"sqlite:{file}");
        SqliteFile.Execute(file, "PRAGMA wal_checkpoint(TRUNCATE)");
        SqliteFile.Pack(file, At("sqlite.db.gz"));
        using var server = new PostgresServer();
        await WriteAsync("postgres", $"postgres:{server.ConnectionString}");
        await PostgresDump.WriteAsync(server, At("postgres.sql.gz"));
    }

    private string At(string name) => Path.Combine(release, name);

    private async Task WriteAsync(string kind, string store)
    {
        var data = Path.Combine(folder, kind);
        await using (var first = await build.StartAsync(
            "node1", data, store, "--Cluster:Schedules:news:Job=announce", "--Cluster:Schedules:news:Cron=0 0 0 1 1 ? 2099"))
        {
            await using var second = await build.StartAsync("node2", data, store);
            await EveryFeature.UseAsync(first.Address);
            await second.KillAsync();
            await first.StopAsync();
        }

        await using (var node = await build.StartAsync("node1", data, store))
        {
            Recorded.Write(At($"{kind}.answers.json.gz"), await EveryFeature.ReadAsync(node.Address));
            await node.StopAsync();
        }

        await build.ToolAsync("backup", Path.Combine(data, "backups"), "--store", store);
        await using var archive = new GZipStream(File.Create(At($"{kind}.backup.tar.gz")), CompressionLevel.SmallestSize);
        await TarFile.CreateFromDirectoryAsync(Directory.GetDirectories(Path.Combine(data, "backups")).Single(), archive, includeBaseDirectory: false);
    }

    private Task OpenSqliteAsync()
    {
        var file = Path.Combine(Directory.CreateDirectory(folder).FullName, "cluster.db");
        SqliteFile.Unpack(At("sqlite.db.gz"), file);
        return OpenAsync("sqlite", $"sqlite:{file}");
    }

    private async Task OpenPostgresAsync()
    {
        using var server = new PostgresServer();
        await PostgresDump.RestoreAsync(server, At("postgres.sql.gz"));
        await OpenAsync("postgres", $"postgres:{server.ConnectionString}");
    }

    private async Task RestoreAsync(string kind)
    {
        var backup = Directory.CreateDirectory(Path.Combine(folder, $"{kind}-backup")).FullName;
        await using (var archive = new GZipStream(File.OpenRead(At($"{kind}.backup.tar.gz")), CompressionMode.Decompress))
            await TarFile.ExtractToDirectoryAsync(archive, backup, overwriteFiles: false);
        using var server = new PostgresServer();
        await build.ToolAsync("restore", backup, "--store", $"postgres:{server.ConnectionString}");
        await OpenAsync(kind, $"postgres:{server.ConnectionString}");
    }

    private async Task OpenAsync(string kind, string store)
    {
        await using var node = await build.StartAsync("node1", Path.Combine(folder, Path.GetRandomFileName()), store);
        var recorded = Recorded.Corrected(Recorded.Read(At($"{kind}.answers.json.gz")), At("corrected.json"));
        Recorded.ExpectIn(await EveryFeature.ReadAsync(node.Address), recorded);
        using (var ann = await RawUser.ConnectAsync(node.Address, "ann"))
        {
            var found = await ann.DoAsync("'cmd':'search','text':'ＮＥＥＤ édit','limit':20");
            Expect.Equal("edited needle", string.Join(", ", found["found"]!.AsArray().Select(hit => hit!["item"]!["text"])));
            Expect.Equal(1_102, (long)(await ann.DoAsync("'cmd':'say','room':'会議 busy','text':'the next one'"))["seq"]!);
        }

        await build.ToolAsync("check", "--store", store);
    }
}
