using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using ActorCluster.Client;
using ActorCluster.Persistence;
using ActorCluster.Sql;
using Promise.Servers;

namespace Promise.Stores;

/// <summary>Released stores, each restored into a place of its own, and there held to what is written beside it.</summary>
/// <param name="sample">The sample server that has to open them.</param>
/// <param name="tool">The operators' tool.</param>
/// <param name="successor">The sample server of the present engine, which takes the store over first; null: none does.</param>
/// <param name="folder">Where copies go.</param>
internal sealed class ReleasedStores(string sample, string tool, string? successor, string folder)
{
    private const string Newcomer = "newcomer";
    private const int PageItems = 500;

    /// <summary>Four for each release, which has its folder in <c>stores</c>.</summary>
    public static IEnumerable<Check> Checks(string stores, string sample, string tool, string successor, string folder) =>
        from release in Directory.GetDirectories(stores).Order(StringComparer.Ordinal)
        let name = Path.GetFileName(release)
        let opened = new ReleasedStores(sample, tool, null, Path.Combine(folder, name))
        let takenOver = new ReleasedStores(sample, tool, successor, Path.Combine(folder, $"{name}-taken-over"))
        from check in new Check[]
        {
            new($"The SQLite file of {name} opens whole", () => opened.OpenSqliteAsync(Path.Combine(release, "sqlite"))),
            new($"The PostgreSQL dump of {name} opens whole", () => opened.OpenPostgresAsync(Path.Combine(release, "postgres"))),
            new($"The SQLite file of {name} is taken over whole, and stays as it was for its own engine", () => takenOver.OpenSqliteAsync(Path.Combine(release, "sqlite"))),
            new($"The PostgreSQL dump of {name} is taken over whole, and stays as it was for its own engine", () => takenOver.OpenPostgresAsync(Path.Combine(release, "postgres"))),
        }
        select check;

    private async Task OpenSqliteAsync(string released)
    {
        var file = Path.Combine(Directory.CreateDirectory(Path.Combine(folder, "sqlite")).FullName, "cluster.db");
        SqliteFile.Unpack(Path.Combine(released, "cluster.db.gz"), file);
        await OpenAsync(ReleasedStore.Read(Path.Combine(released, "rooms.json.gz")), ("sqlite", file), new SqliteStore(new SqliteStoreOptions { Path = file }));
    }

    private async Task OpenPostgresAsync(string released)
    {
        var database = await SharedPostgres.NewDatabaseAsync();
        await PostgresDump.RestoreAsync(database, Path.Combine(released, "cluster.sql.gz"));
        await OpenAsync(
            ReleasedStore.Read(Path.Combine(released, "rooms.json.gz")), ("postgres", database), new PostgresStore(new PostgresStoreOptions { ConnectionString = database }));
    }

    private async Task OpenAsync(ReleasedStore released, (string Kind, string Place) at, IClusterStore store)
    {
        if (successor is not null) await ServeAsync(released, at, successor);
        Expect.Equal(released.Rooms.Sum(r => r.Seq), await CheckedRowsAsync(at), "The rows that actorcluster check found in order");
        await using (store) await CommandsAsync(released, store);
        await ServeAsync(released, at, sample);
        Expect.Equal(released.Rooms.Sum(r => r.Seq + 1), await CheckedRowsAsync(at), "The rows that actorcluster check found in order after a newcomer had joined every room");
    }

    /// <summary>A newcomer joins every room and reads all of it, and members are still members.</summary>
    private async Task ServeAsync(ReleasedStore released, (string Kind, string Place) at, string server)
    {
        await using var nodes = new SampleNodes(server, Path.Combine(folder, at.Kind), ($"Cluster:Store:{(at.Kind == "sqlite" ? "Sqlite" : "Postgres")}", at.Place));
        var node = await nodes.StartAsync("node1");
        await using (var newcomer = await nodes.ConnectAsync(Newcomer))
            foreach (var room in released.Rooms) await HistoryAsync(room, newcomer);
        await MembersAsync(released, nodes);
        await node.StopAsync();
    }

    /// <summary>The window of commands, by which one that is sent again is known, is made of these.</summary>
    private static async Task CommandsAsync(ReleasedStore released, IClusterStore store)
    {
        Ok(await store.OpenAsync(new StoreSeed(""), CancellationToken.None));
        foreach (var room in released.Rooms)
        {
            var rows = Ok(await store.ReadJournalAsync($"room/{room.Name}", 1, 10_000));
            foreach (var (row, item) in rows.Zip(room.Items))
                Expect.Equal((item.Seq, item.Client, item.Command), (row.EntitySeq, row.Command!.Value.Client.ToString(), row.Command.Value.Sequence), $"A row of room '{room.Name}'");
            Expect.Equal(room.SnapshotSeq, Ok(await store.ReadSnapshotAsync($"room/{room.Name}"))?.EntitySeq ?? 0, $"The snapshot of room '{room.Name}'");
        }
    }

    private static async Task HistoryAsync(ReleasedRoom room, ClusterClient newcomer)
    {
        Expect.Equal(new Joined(room.Seq + 1, room.Members.Length + 1), await newcomer.JoinAsync(room.Name), $"A join of room '{room.Name}'");
        for (var after = 0L; after < room.Seq;)
        {
            var page = await newcomer.HistoryAsync(room.Name, after, PageItems);
            foreach (var (is_, was) in page.Items.Where(i => i.Seq <= room.Seq).Zip(room.Items.Skip((int)after)))
                Expect.Equal((was.Seq, was.Kind, was.User, was.Text ?? "", was.At), (is_.Seq, is_.Kind.ToString().ToLowerInvariant(), is_.User, is_.Text, is_.At.ToUnixTimeMilliseconds()), $"An item of room '{room.Name}'");
            after = page.Items[^1].Seq;
        }
    }

    /// <summary>A member who joins again is told of the first join, and nothing is written.</summary>
    private static Task MembersAsync(ReleasedStore released, SampleNodes nodes) => Task.WhenAll(
        from room in released.Rooms
        from member in room.Members
        group (room.Name, member.JoinedSeq) by member.User into joins
        select Task.Run(async () =>
        {
            await using var member = await nodes.ConnectAsync(joins.Key);
            foreach (var (room, seq) in joins) Expect.Equal(seq, (await member.JoinAsync(room)).Seq, $"The join of {joins.Key} in room '{room}'");
        }));

    private async Task<long> CheckedRowsAsync((string Kind, string Place) at)
    {
        using var check = Process.Start(new ProcessStartInfo("dotnet", [tool, "check", "--json", "--store", $"{at.Kind}:{at.Place}"]) { RedirectStandardOutput = true })!;
        var said = await check.StandardOutput.ReadToEndAsync();
        await check.WaitForExitAsync();
        Expect.Equal(0, check.ExitCode, string.Create(CultureInfo.InvariantCulture, $"The exit code of actorcluster check, which says: {said}"));
        using var report = JsonDocument.Parse(said);
        return report.RootElement.GetProperty("journalRows").GetInt64();
    }

    private static T Ok<T>(StoreResult<T> result) => result.IsOk ? result.Value! : throw new BrokenPromiseException($"The store answers {result.Verdict}: {result.Reason}");
}
