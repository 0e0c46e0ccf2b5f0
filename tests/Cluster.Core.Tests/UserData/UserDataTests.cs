using System.IO.Compression;
using System.Text;
using System.Text.Json.Nodes;
using ActorCluster.Admin;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Conferences;
using ActorCluster.Feed;
using ActorCluster.Hosting;
using ActorCluster.Presence;
using ActorCluster.Search;
using ActorCluster.Storage;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Users;
using Xunit.Abstractions;

namespace ActorCluster.Tests.UserData;

/// <summary>All that the user eve writes has the word "secret" in it, or is the emoji 🤫.</summary>
public sealed class UserDataTests(ITestOutputHelper output)
{
    private static readonly string s_private = RoomName.Private("x8Fq");
    private static readonly string s_direct = RoomName.Direct("eve", "bob");

    [Fact]
    public Task An_export_has_all_of_a_user_and_an_erasure_leaves_none_of_it() =>
        ExportAndEraseAsync(onPostgres: false);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public Task An_export_has_all_of_a_user_and_an_erasure_leaves_none_of_it_on_PostgreSQL() =>
        ExportAndEraseAsync(onPostgres: true);

    private async Task ExportAndEraseAsync(bool onPostgres)
    {
        using var server = onPostgres ? new PostgresServer() : null;
        await using var net = Net();
        var node = net.Start("ann", server?.ConnectionString);
        await node.ServesWithAsync();
        await WriteAsync(node);
        var index = new IndexTables(node.Node.Store);
        await TestCluster.UntilAsync(
            "the messages are indexed",
            () => IsListedAsync(node, index).GetAwaiter().GetResult(),
            isListed => isListed
        );

        using var file = new MemoryStream();
        await node.Get<IUserData>().ExportAsync("eve", file);
        var erasure = await node.Get<IUserData>().EraseAsync("eve");

        var export = new ZipArchive(file).Entries.ToDictionary(
            entry => entry.Name,
            entry => new StreamReader(entry.Open()).ReadToEnd()
        );
        Assert.Equal(
            [
                "secret topic",
                "=secret()",
                "secret file",
                "secret twice",
                "🤫",
                "secret in private",
                "secret to bob",
                "secret in a meeting",
            ],
            JsonNode.Parse(export["messages.json"])!.AsArray().Select(entry => (string?)entry!["text"]).OfType<string>()
        );
        Assert.Equal("secret bytes", export["secret_.txt"]);
        Assert.All(["secret name", "secret status", "\"direct\": \"bob\""], part =>
            Assert.Contains(part, export["profile.json"])
        );

        Assert.Equal((true, 6, ""), (erasure.IsDone, erasure.Messages, erasure.Remains));
        Assert.Empty(await TablesWithHerTextsAsync(node.Node.Store));
        Assert.False(await IsListedAsync(node, index));
        Assert.Empty(await node.Rooms.RoomsOfAsync("eve"));
        Assert.Equal("", (await node.Get<IPresence>().OfAsync(["eve"])).Single().Text);
        var lobby = await node.Rooms.HistoryAsync("lobby", limit: 1_000);
        Assert.Equal(Enumerable.Range(1, lobby.Count), lobby.Select(entry => (int)entry.Seq));
        Assert.Equal(
            [("👍", "bob")],
            lobby.Single(entry => entry.Text == "is eve here?").Reactions.Select(r => (r.Emoji, r.Users.Single()))
        );
        Assert.Equal(RoomRefusal.NotAllowed, (await node.Rooms.DoAsync("lobby", "bob", RoomAct.Close)).Refusal);
        var audit = $"{await node.Get<IOperator>().ViewAsync("audit", AdminArguments.Empty)}";
        Assert.All(["export user eve", "erase user eve"], what => Assert.Contains(what, audit));
    }

    [Fact]
    public async Task Another_node_finishes_an_erasure_whose_node_has_crashed()
    {
        await using var net = Net();
        var nodes = await net.StartInOrderAsync("ann", "bob");
        await Task.WhenAll(
            Enumerable
                .Range(0, 4)
                .Select(async room =>
                {
                    await TestNet.AnswerAsync(() => nodes[1].Rooms.JoinAsync($"room{room}", "eve"));
                    for (var line = 0; line < 10; line++)
                        await Task.WhenAll(
                            Enumerable
                                .Range(0, 20)
                                .Select(_ => Guid.NewGuid())
                                .Select(once =>
                                    TestNet.AnswerAsync(() =>
                                        nodes[1].Rooms.SayAsync($"room{room}", "eve", "secret", once)
                                    )
                                )
                        );
                })
        );

        var erasing = nodes[1].Get<IUserData>().EraseAsync("eve");
        await foreach (var entry in nodes[1].Rooms.ListenAsync("room0", after: 0))
            if (entry.Kind == RoomEntryKind.Deleted)
                break;
        await nodes[0].CrashAsync();

        Assert.NotEmpty(await TablesWithHerTextsAsync(nodes[1].Node.Store));
        Assert.True((await erasing.WaitAsync(TimeSpan.FromMinutes(2))).IsDone);
        Assert.Empty(await TablesWithHerTextsAsync(nodes[1].Node.Store));
    }

    [Fact]
    public async Task A_damaged_row_is_reported_and_stops_neither_an_export_nor_an_erasure()
    {
        await using var net = Net();
        var node = net.Start("ann");
        await node.ServesWithAsync();
        await node.Rooms.JoinAsync("lobby", "eve");
        var damaged = await node.Rooms.SayAsync("lobby", "eve", "first");
        await node.Rooms.SayAsync("lobby", "eve", "secret");
        await using (var line = new StoreConnection(node.Node.Store))
        {
            await line.TransactAsync(db =>
                db.RunAsync(
                    "UPDATE ac_journal SET message = @bytes WHERE persistence_id = 'room/lobby' AND sequence_number = @seq",
                    ("bytes", (byte[])[0x0a, 0x7f, .. "eve"u8]),
                    ("seq", damaged.Seq)
                )
            );
        }

        await node.Get<IUserData>().ExportAsync("eve", Stream.Null);
        var erasure = await node.Get<IUserData>().EraseAsync("eve").WaitAsync(TimeSpan.FromMinutes(1));

        Assert.EndsWith("were left as they are: 1.", erasure.Remains, StringComparison.Ordinal);
        Assert.Empty(await TablesWithHerTextsAsync(node.Node.Store));
    }

    [Fact]
    public async Task A_deleted_row_does_not_stay_in_the_free_space_of_an_SQLite_file()
    {
        await using var net = Net();
        await using (
            var db = await StoreLocation
                .Resolve(new StoreOptions { Sqlite = net.Store })
                .OpenAsync(SessionKind.ShortStatements)
        )
        {
            await db.RunAsync(
                "CREATE TABLE profile(name TEXT); INSERT INTO profile VALUES('Bob Stays'), ('Eve Secret Name')"
            );
            await db.RunAsync("DELETE FROM profile WHERE rowid = 2");
        }

        var file = await File.ReadAllTextAsync(net.Store, Encoding.Latin1);
        Assert.Equal((true, false), (file.Contains("Bob Stays"), file.Contains("Secret Name")));
    }

    private TestNet Net() =>
        new(output)
        {
            With = akka =>
                NodeModules.Of(akka.WithConferences()).Get<SearchFeature>().Search.Sizes = new()
                {
                    Small = 4,
                    RebuildAfter = TimeSpan.FromHours(1),
                },
        };

    private static async Task WriteAsync(TestNode node)
    {
        var (rooms, conferences) = (node.Rooms, node.Get<IConferences>());
        await node.Get<IChatHost>().Store.SetDisplayNameAsync("eve", "secret name");
        await node.Get<IPresence>().SetAsync("eve", Availability.Busy, "secret status");
        await rooms.CreateAsync("lobby", "eve", "Lobby", "secret topic");
        await rooms.JoinAsync("lobby", "bob");
        await rooms.SayAsync("lobby", "eve", "=secret()");
        await rooms.UploadAsync("lobby", "eve", "secret and unsent.txt", "secret"u8.ToArray());
        var file = await rooms.UploadAsync("lobby", "eve", "secret?.txt", "secret bytes"u8.ToArray());
        await rooms.SendAsync("lobby", "eve", new ChatMessage("secret file") { Files = [file] });
        await rooms.EditAsync(
            "lobby",
            "eve",
            (await rooms.SayAsync("lobby", "eve", "secret once")).Seq,
            "secret twice"
        );
        var asked = await rooms.SayAsync("lobby", "bob", "is eve here?");
        await rooms.ReactAsync("lobby", "eve", asked.Seq, "🤫");
        await rooms.ReactAsync("lobby", "bob", asked.Seq, "👍");
        await rooms.CreateAsync(s_private, "eve");
        await rooms.SayAsync(s_private, "eve", "secret in private");
        await rooms.DoAsync(s_private, "eve", RoomAct.Close);
        await rooms.JoinAsync(s_direct, "eve");
        await rooms.SayAsync(s_direct, "eve", "secret to bob");
        await rooms.BlockAsync("bob", "eve");
        await conferences.JoinAsync("board", "eve");
        await conferences.SayAsync("board", "eve", "secret in a meeting");
        await conferences.DoAsync("board", "eve", ConferenceAct.End);
        await using var line = new StoreConnection(node.Node.Store);
        var stuck = new StuckEvent(
            1,
            Guid.NewGuid(),
            "lobby",
            3,
            DateTimeOffset.UtcNow,
            1,
            "Cannot parse '=secret()'."
        );
        await line.TransactAsync(db => new StuckEventTable(line.Store).SaveAsync(db, "hook", [], [stuck]));
    }

    private static async Task<bool> IsListedAsync(TestNode node, IndexTables index)
    {
        var parts = await new StoreReader(node.Node.Store).ReadAsync(new($"SELECT data FROM {index.Parts}"), row =>
            row.GetFieldValue<byte[]>(0)
        );
        return parts.Any(part => !Postings.Find(part, SearchKeys.Of(new MessageQuery("sec")).Single()).IsEmpty);
    }

    private static async Task<List<string>> TablesWithHerTextsAsync(StoreAddress store)
    {
        await using var line = new StoreConnection(store);
        List<string> found = [];
        foreach (var table in await line.ReadAsync(db => Migrations.TablesAsync(db, store)))
        {
            var rows = await line.ReadAsync(db =>
                db.ReadAsync(
                    row =>
                        string.Concat(
                            Enumerable
                                .Range(0, row.FieldCount)
                                .Select(row.GetValue)
                                .Select(value => value is byte[] bytes ? Encoding.UTF8.GetString(bytes) : value)
                        ),
                    $"SELECT * FROM {store.Table(table)}"
                )
            );
            // The cluster's own secret has a migration of that name.
            if (table != Migrations.Table)
                found.AddRange(
                    rows.Where(row => row.Contains("secret") || row.Contains("🤫")).Select(row => $"{table}: {row}")
                );
        }

        return found;
    }
}
