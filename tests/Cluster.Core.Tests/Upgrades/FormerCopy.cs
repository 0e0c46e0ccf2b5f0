using System.Data.Common;
using System.Diagnostics;
using System.IO.Compression;
using ActorCluster.ChatRooms;
using ActorCluster.Hosting;
using ActorCluster.Releases;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;
using ActorCluster.Upgrades;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorCluster.Tests.Upgrades;

/// <summary>A store that a released build of the former engine wrote, copied for one test.</summary>
internal sealed class FormerCopy : IDisposable
{
    private static readonly string Released = Path.Combine(Root(), "tests", "releases", "recorded", "d2c69cd");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("actorcluster-former-");

    /// <param name="postgres">Where it is restored to; null for SQLite.</param>
    public FormerCopy(PostgresServer? postgres)
    {
        var released = Path.Combine(Released, postgres is null ? "sqlite" : "postgres");
        Held = ReleasedStore.Read(Path.Combine(released, "rooms.json.gz"));
        if (postgres is null)
        {
            var file = Path.Combine(_folder.FullName, "cluster.db");
            Unpack(Path.Combine(released, "cluster.db.gz"), File.Create(file));
            Address = new StoreAddress(false, $"Data Source={file}", "");
            return;
        }
        var database = $"t{Guid.NewGuid():N}";
        postgres.Execute($"CREATE DATABASE {database}");
        Address = new StoreAddress(
            true,
            new NpgsqlConnectionStringBuilder(postgres.ConnectionString)
            {
                Database = database,
                SearchPath = "actorcluster",
            }.ConnectionString,
            "actorcluster"
        );
        Restore(Path.Combine(released, "cluster.sql.gz"));
    }

    public StoreAddress Address { get; }

    /// <summary>What must be found in it.</summary>
    public ReleasedStore Held { get; }

    /// <summary>Lines of the log.</summary>
    public LogLines Log { get; } = new();

    /// <summary>As a node's start does.</summary>
    /// <param name="waits">Told why, while it has to wait.</param>
    public Task StartAsync(Action<string>? waits = null) =>
        ClusterSchema.PrepareAsync(
            Address,
            ClassicRoom.CreateTakeOver(Address, static _ => { }, Log, TimeProvider.System),
            waits ?? (why => Assert.Fail($"Startup is waiting: {why}"))
        );

    public DbConnection Open()
    {
        DbConnection connection = Address.IsPostgres
            ? new NpgsqlConnection(Address.ConnectionString)
            : new SqliteConnection(Address.ConnectionString);
        connection.Open();
        return connection;
    }

    /// <summary>Runs a statement and returns how many rows it changed.</summary>
    public int Change(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        return command.ExecuteNonQuery();
    }

    /// <summary>Reads all rows, their columns between bars.</summary>
    public IReadOnlyList<string> Read(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var rows = new List<string>();
        while (reader.Read())
            rows.Add(
                string.Join(
                    '|',
                    Enumerable
                        .Range(0, reader.FieldCount)
                        .Select(i =>
                            reader.GetValue(i) is byte[] bytes
                                ? Convert.ToHexStringLower(bytes)
                                : $"{reader.GetValue(i)}"
                        )
                )
            );
        return rows;
    }

    /// <summary>A room as its heir recovers it from its snapshot.</summary>
    public RoomMemory Recover(string room)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText =
            $"SELECT sequence_number, manifest, snapshot FROM ac_snapshot WHERE persistence_id='{RoomJournal.IdOf(room).Replace("'", "''", StringComparison.Ordinal)}'";
        using var reader = command.ExecuteReader();
        Assert.True(reader.Read(), $"Room {room} has no snapshot.");
        var memory = new RoomMemory(new ChatRoom());
        memory.Restore(
            (RoomSnapshot)
                RoomWire
                    .Types.Single(t => t.Type == typeof(RoomSnapshot))
                    .Read(reader.GetString(1), (byte[])reader.GetValue(2)),
            reader.GetInt64(0)
        );
        return memory;
    }

    public void Dispose()
    {
        if (Address.IsPostgres)
            NpgsqlConnection.ClearPool(new NpgsqlConnection(Address.ConnectionString));
        else
            SqliteConnection.ClearPool(new SqliteConnection(Address.ConnectionString));
        _folder.Remove();
    }

    private static void Unpack(string file, Stream into)
    {
        using var gzip = new GZipStream(File.OpenRead(file), CompressionMode.Decompress);
        using (into)
            gzip.CopyTo(into);
    }

    private void Restore(string file)
    {
        var to = new NpgsqlConnectionStringBuilder(Address.ConnectionString);
        using var psql = Process.Start(
            new ProcessStartInfo(
                Path.Combine(PostgresServer.FindPrograms(), "psql"),
                ["--quiet", "--no-psqlrc", "--set=ON_ERROR_STOP=1", "--single-transaction", "--output=/dev/null"]
            )
            {
                RedirectStandardInput = true,
                Environment =
                {
                    ["PGHOST"] = to.Host,
                    ["PGPORT"] = $"{to.Port}",
                    ["PGUSER"] = to.Username,
                    ["PGPASSWORD"] = to.Password,
                    ["PGDATABASE"] = to.Database,
                },
            }
        )!;
        Unpack(file, psql.StandardInput.BaseStream);
        psql.WaitForExit();
        Assert.Equal(0, psql.ExitCode);
    }

    private static string Root()
    {
        for (var folder = new DirectoryInfo(AppContext.BaseDirectory); folder is not null; folder = folder.Parent)
            if (File.Exists(Path.Combine(folder.FullName, "ActorCluster.sln")))
                return folder.FullName;
        throw new DirectoryNotFoundException(
            $"No folder above {AppContext.BaseDirectory} holds ActorCluster.sln; run the tests inside the repository."
        );
    }
}
