using System.Diagnostics;
using ActorCluster.Bench.Office;
using ActorCluster.Client;
using ActorCluster.Persistence;

namespace ActorCluster.Bench.Rows;

/// <summary>What notices write, and what a deleted room leaves, on one node with PostgreSQL.</summary>
internal static class Inboxes
{
    private const int Burst = 100;
    private const string Room = "doomed";
    private const string RowsWritten = "SELECT sum(n_tup_ins + n_tup_upd + n_tup_del) FROM pg_stat_user_tables";
    private const string RowsStored = """
        SELECT sum((xpath('//count/text()',
            query_to_xml('SELECT count(*) FROM ' || relid::regclass, false, false, '')))[1]::text::bigint)
        FROM pg_stat_user_tables
        """;
    private const string Events =
        $"SELECT count(*) FROM actorcluster.{JournalSchema.Journal} WHERE persistence_id LIKE '%{Room}'";

    /// <summary>PostgreSQL reports the statistics of an idle connection after 10 s.</summary>
    private static readonly TimeSpan s_statisticsDelay = TimeSpan.FromSeconds(12);

    /// <summary>The rows include those that the node writes meanwhile in any case.</summary>
    public static async Task<Figure> RowsAsync(BenchOptions options, TempFolder folder)
    {
        int[] sizes = [100, options.Users ?? 10_000];
        options = options with { Postgres = true, Inbox = true, Settings = ["--Cluster:Inbox:NoticeDelay=00:00:05"] };
        await using var cluster = new OfficeCluster(options, folder, nodes: 1);
        await cluster
            .StartAsync(Floor.Of([.. sizes.Select(size => (ChatRooms.RoomName.Private($"{size}"), size))]), unread: 0)
            .ConfigureAwait(false);
        await using var client = await ConnectAsync(cluster, Floor.NameOf(0)).ConfigureAwait(false);
        await Task.Delay(s_statisticsDelay).ConfigureAwait(false);
        List<double> rows = [];
        foreach (var size in sizes)
        {
            var (before, notices) = (cluster.Count(RowsWritten), cluster.Notices);
            for (var i = 0; i < Burst; i++)
                await client.SayAsync(RoomAddress.Private($"{size}"), "Please have a look.").ConfigureAwait(false);
            await UntilAsync("all are notified", () => cluster.Notices >= notices + size - 1).ConfigureAwait(false);
            await Task.Delay(s_statisticsDelay).ConfigureAwait(false);
            rows.Add((double)(cluster.Count(RowsWritten) - before) / Burst);
        }

        return new("notice-rows", rows[1], "rows/message")
        {
            Yardstick = rows[0],
            Ratio = rows[1] / rows[0],
            More = new Dictionary<string, double> { ["notices"] = cluster.Notices },
        };
    }

    public static async Task<Figure> DeletionAsync(BenchOptions options, TempFolder folder)
    {
        options = options with { Postgres = true, Settings = ["--Cluster:Inbox:ClientsDeleteRooms=true"] };
        await using var cluster = new OfficeCluster(options, folder, nodes: 1);
        await cluster.StartAsync(Floor.Of(), unread: 0).ConfigureAwait(false);
        Dictionary<string, double> more = new() { ["rows_at_start"] = cluster.Count(RowsStored) };
        await using (var owner = await ConnectAsync(cluster, "ann").ConfigureAwait(false))
        {
            await FillAsync(owner, options.Messages ?? 100_000).ConfigureAwait(false);
            await owner.Inbox.DeleteRoomAsync(Room).ConfigureAwait(false);
        }

        var clock = Stopwatch.StartNew();
        (more["events"], more["rows_at_deletion"]) = (cluster.Count(Events), cluster.Count(RowsStored));
        await UntilAsync("half is purged", () => cluster.Count(Events) < 0.6 * more["events"]).ConfigureAwait(false);
        await cluster.Nodes.KillAsync(0).ConfigureAwait(false);
        more["events_at_kill"] = cluster.Count(Events);
        await cluster.Nodes.StartAsync(0, default).ConfigureAwait(false);
        await UntilAsync("only the tombstone is left", () => cluster.Count(Events) == 1).ConfigureAwait(false);
        var seconds = clock.Elapsed.TotalSeconds;
        await Task.Delay(TimeSpan.FromSeconds(options.Seconds)).ConfigureAwait(false);
        more["rows_at_end"] = cluster.Count(RowsStored);
        foreach (var part in (string[])["file", "search"])
            more[$"{part}_rows_at_end"] = cluster.Count($"{RowsStored} WHERE relname LIKE 'ac_{part}%'");
        await using var heir = await ConnectAsync(cluster, "bob").ConfigureAwait(false);
        await heir.JoinAsync(Room).ConfigureAwait(false);
        more["inherited"] = (await heir.HistoryAsync(Room, 0, 100).ConfigureAwait(false)).Items.Count(item =>
            item.User != "bob"
        );
        return new("room-deletion", seconds, "s") { More = more };
    }

    private static async Task FillAsync(ClusterClient owner, int messages)
    {
        await owner.JoinAsync(Room).ConfigureAwait(false);
        await owner.DoAsync(Room, "ban", "bob").ConfigureAwait(false);
        foreach (var burst in Enumerable.Range(0, messages).Chunk(Burst))
        {
            using var content = new MemoryStream(new byte[1_000]);
            var file = await owner.AttachAsync(Room, "plan.txt", content).ConfigureAwait(false);
            await owner.SayAsync(Room, "The plan", [file]).ConfigureAwait(false);
            await Task.WhenAll(burst.Skip(1).Select(number => owner.SayAsync(Room, $"secret {number}")))
                .ConfigureAwait(false);
        }
    }

    private static async Task<ClusterClient> ConnectAsync(OfficeCluster cluster, string user)
    {
        var client = new ClusterClient(new() { Hosts = [.. cluster.Addresses], User = user });
        await client.ConnectAsync().ConfigureAwait(false);
        return client;
    }

    private static async Task UntilAsync(string what, Func<bool> holds)
    {
        for (var clock = Stopwatch.StartNew(); !holds(); await Task.Delay(50).ConfigureAwait(false))
        {
            if (clock.Elapsed > TimeSpan.FromMinutes(5))
                throw new TimeoutException($"Not within 5 minutes: {what}.");
        }
    }
}
