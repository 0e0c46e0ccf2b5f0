using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorCluster.Backups;
using ActorCluster.Cli.Restoring;
using ActorCluster.Hosting;
using ActorCluster.Persistence;
using ActorCluster.Storage;
using ActorCluster.Tests.Shared;

namespace ActorCluster.Bench.Rows;

/// <summary>
/// A thousand messages in each room, backed up and restored with all checks: into SQLite, from there into PostgreSQL,
/// and from there into another database.
/// </summary>
internal static class Restores
{
    private const int MessagesOfEach = 1_000;

    public static async Task<Figure> RunAsync(BenchOptions options, TempFolder folder)
    {
        await using (var node = await BenchNode.StartAsync("bench", folder.Path, null).ConfigureAwait(false))
        {
            for (var room = 0; room < options.Rooms; room++)
            {
                await node.Rooms.JoinAsync($"room{room}", "ann").ConfigureAwait(false);
                await Parallel
                    .ForAsync(0, MessagesOfEach, new ParallelOptions { MaxDegreeOfParallelism = 200 }, async (_, _) =>
                        await node
                            .Rooms.SayAsync($"room{room}", "ann", Random.Shared.GetHexString(60))
                            .ConfigureAwait(false)
                    )
                    .ConfigureAwait(false);
            }
        }
        using var server = PostgresServer.Durable();
        server.Execute("CREATE DATABASE second");
        var (from, seconds, events) = (
            new StoreOptions { Sqlite = Path.Combine(folder.Path, "cluster.db") },
            new Dictionary<string, double>(),
            0L
        );
        (string, StoreOptions)[] ways =
        [
            ("sqlite_s", new() { Sqlite = Path.Combine(folder.Path, "second.db") }),
            ("sqlite_to_postgres_s", new() { Postgres = server.ConnectionString }),
            ("postgres_s", new() { Postgres = $"{server.ConnectionString};Database=second" }),
        ];
        foreach (var (way, to) in ways)
        {
            var backup = await new NewBackup(StoreLocation.Resolve(from), new BackupDirectory(folder.Path))
                .MakeAsync(DateTimeOffset.UtcNow, default)
                .ConfigureAwait(false);
            var started = Stopwatch.GetTimestamp();
            await new Restore(backup, StoreLocation.Resolve(to), ClusterSchema.All)
                .RunAsync(default)
                .ConfigureAwait(false);
            (seconds[way], from, events) = (
                Stopwatch.GetElapsedTime(started).TotalSeconds,
                to,
                backup.Manifest.Rows[JournalSchema.Journal]
            );
        }
        return new Figure("restore", seconds.Values.Max(), "s")
        {
            More = seconds,
            Config = new Dictionary<string, JsonNode?> { ["events"] = events },
        };
    }
}
