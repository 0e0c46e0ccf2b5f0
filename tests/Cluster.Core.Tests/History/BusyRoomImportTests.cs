using ActorCluster.ChatRooms;
using ActorCluster.History;
using ActorCluster.Persistence;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using Xunit.Abstractions;
using static ActorCluster.Tests.History.HistoryFiles;

namespace ActorCluster.Tests.History;

/// <summary>An import into a room that never pauses.</summary>
public sealed class BusyRoomImportTests(ITestOutputHelper output)
{
    [Fact]
    public Task It_gets_its_turn_and_nobody_loses_a_message() => ImportAsync(onPostgres: false);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public Task It_gets_its_turn_and_nobody_loses_a_message_on_PostgreSQL() => ImportAsync(onPostgres: true);

    private async Task ImportAsync(bool onPostgres)
    {
        using var server = onPostgres ? new PostgresServer() : null;
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = net.Start("one", server?.ConnectionString);
        await node.ServesWithAsync();
        files.Write("in/plan.txt", "plan");
        List<string> old = [.. Enumerable.Range(1, 600).Select(id => $"old {id}")],
            live = [];
        var archive = files.Archive([
            Room("lobby"),
            .. old.Select(
                (text, index) =>
                    Message(index + 1, "ann", text, index is 100 or 500 ? ""","files":[{"path":"plan.txt"}]""" : "")
            ),
        ]);
        await node.Rooms.JoinAsync("lobby", "eve");

        // A message gets ahead of each write that the import queues.
        var writer = new JournalStore(node.Node.Store with { BeforeAccess = SayAsync });
        using var closing = writer.Writer;
        var site = node.Get<HistoryFeature>().CurrentSite() with { Writer = writer };
        var report = await ImportRun.ImportAsync(site, archive, ArchiveReader.Read, new() { Appends = true }, default);

        Assert.Equal((600, 2), (report.Messages, report.Files));
        Assert.Equal(2L, new TestStore(node.Node.Store).Execute("SELECT count(*) FROM ac_file"));
        await SayAsync();
        await using (var turn = await JournalTurn.TakeAsync(node.Node.Store, RoomJournal.IdOf("lobby")))
        {
            var waiting = SayAsync();
            await Assert.ThrowsAsync<TimeoutException>(() => waiting.WaitAsync(TimeSpan.FromMilliseconds(200)));
            await turn.DisposeAsync();
            await waiting;
        }

        var stored = await node
            .Rooms.ListenAsync("lobby", after: 0)
            .Where(entry => entry.Text.Length > 0)
            .Take(old.Count + live.Count)
            .ToListAsync()
            .AsTask()
            .WaitAsync(TestCluster.DefaultTimeout);
        Assert.Equal(old, stored.Where(entry => entry.User == "ann").Select(entry => entry.Text));
        Assert.Equal(live, stored.Where(entry => entry.User == "eve").Select(entry => entry.Text));

        Task SayAsync()
        {
            live.Add($"live {live.Count}");
            return node.Rooms.SayAsync("lobby", "eve", live[^1]);
        }
    }
}
