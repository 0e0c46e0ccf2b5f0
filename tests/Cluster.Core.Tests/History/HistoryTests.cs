using System.Collections.Concurrent;
using System.IO.Compression;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorCluster.ChatRooms;
using ActorCluster.Commands;
using ActorCluster.Feed;
using ActorCluster.History;
using ActorCluster.Hosting;
using ActorCluster.Tests.Hosting;
using ActorCluster.Tests.Shared;
using ActorCluster.Tests.Storage;
using ActorCluster.UserData;
using ActorCluster.Users;
using Microsoft.Extensions.DependencyInjection;
using Xunit.Abstractions;
using static ActorCluster.Tests.History.HistoryFiles;

namespace ActorCluster.Tests.History;

/// <summary>Exports and imports beside running nodes.</summary>
public sealed class HistoryTests(ITestOutputHelper output)
{
    private static readonly string s_private = RoomName.Private("x8Fq");
    private static readonly string s_direct = RoomName.Direct("ann", "bob");

    [Fact]
    public Task A_copy_has_all_that_the_original_has_and_follows_it() => CopyAsync(onPostgres: false);

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public Task A_copy_has_all_that_the_original_has_and_follows_it_on_PostgreSQL() => CopyAsync(onPostgres: true);

    [Fact]
    public async Task A_listener_gets_imported_messages_and_a_feed_handler_does_not()
    {
        ConcurrentQueue<string> handled = [];
        using var files = new HistoryFiles();
        await using var net = new TestNet(output)
        {
            With = akka => akka.WithFeedHandler<Recorder>("audit"),
            Services = (_, services) => services.AddSingleton(handled),
        };
        var node = (await net.StartInOrderAsync("one"))[0];
        files.Store = $"sqlite:{net.Store}";
        await node.Rooms.JoinAsync("lobby", "eve");
        await node.Rooms.SayAsync("lobby", "eve", "before");
        await TestCluster.UntilAsync("the handler runs", () => handled.Contains("before"));
        var heard = node.Rooms.ListenAsync("lobby", after: 0).FirstAsync(entry => entry.Text == "old").AsTask();

        await files.ImportAsync(files.Archive(Room("lobby"), Message(1, "ann", "old")), "--append");

        Assert.Equal(Start.AddSeconds(1), (await heard.WaitAsync(TestCluster.DefaultTimeout)).At);
        await node.Rooms.SayAsync("lobby", "ann", "after");
        await TestCluster.UntilAsync("the handler goes on", () => handled.Contains("after"));
        Assert.Equal(["", "before", "after"], handled);
    }

    [Theory]
    [InlineData(RoomAct.Ban, RoomRefusal.Removed)]
    [InlineData(RoomAct.Remove, RoomRefusal.None)]
    public async Task A_moderators_decision_follows_a_user_who_gets_a_new_id(RoomAct act, RoomRefusal ofJoin)
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        var history = node.Get<IChatHistory>();
        var archive = files.Archive(Room("lobby"), Message(1, "ann", "old"));
        await history.ImportAsync(archive);
        Assert.Empty(
            await new ActorCluster.ChatRooms.InboxQueries(node.Get<ActorCluster.Membership.NodeState>().Store, () =>
                0
            ).ReceiptsAsync("lobby")
        );
        await node.Rooms.DoAsync("lobby", "ann", act, "bob");

        await history.ImportAsync(archive, new() { Users = new Dictionary<string, string> { ["bob"] = "b2" } });

        Assert.Empty(await node.Rooms.RoomsOfAsync("b2"));
        Assert.Equal(ofJoin, (await TestNet.AnswerAsync(() => node.Rooms.JoinAsync("lobby", "b2"))).Refusal);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task What_was_imported_before_a_user_was_mapped_is_theirs_unless_that_id_is_in_use(bool isInUse)
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output) { Settings = (_, options) => options.Inbox.Reports = true };
        var node = (await net.StartInOrderAsync("one"))[0];
        var (history, data) = (node.Get<IChatHistory>(), node.Get<IUserData>());
        var archive = files.Archive(
            Room("lobby"),
            Message(1, "bob", "first"),
            Message(2, "bob", "second"),
            Message(3, "ann", "liked", ""","reactions":{"👍":["bob"]}""")
        );
        await history.ImportAsync(archive);
        if (isInUse)
            await node.Rooms.JoinAsync("yard", "bob");
        await history.ImportAsync(archive, new() { Users = new Dictionary<string, string> { ["bob"] = "b2" } });

        Assert.Contains(await node.Rooms.HistoryAsync("lobby"), entry =>
            entry is { Kind: RoomEntryKind.Left, User: "bob" }
        );
        await node.Rooms.BlockAsync("ann", "b2");
        Assert.Equal(["b2", "bob"], await node.Rooms.BlockedAsync("ann"));
        await node.Rooms.BlockAsync("ann", "b2", isOff: true);
        Assert.Empty(await node.Rooms.BlockedAsync("ann"));

        using var zip = new MemoryStream();
        await data.ExportAsync("b2", zip);
        using var exported = new StreamReader(new ZipArchive(zip).GetEntry("messages.json")!.Open());
        Assert.Equal(!isInUse, (await exported.ReadToEndAsync()).Contains("first", StringComparison.Ordinal));

        await node.Rooms.SayAsync("lobby", "b2", "third");
        var reports = node.Get<ActorCluster.Reports.IReports>();
        var report = await reports.ReportUserAsync("lobby", "ann", "b2", "Spam");
        await reports.DecideAsync(report, new() { Removes = true, Since = Start.AddSeconds(2) });
        await TestCluster.UntilAsync("the removal", TextsAsync, texts =>
            texts == (isInUse ? "first second liked👍" : "first liked")
        );

        Assert.True((await data.EraseAsync("b2")).IsDone);
        Assert.Equal(isInUse ? "first second liked👍" : "liked", await TextsAsync());

        async Task<string> TextsAsync() =>
            string.Join(
                    ' ',
                    (await node.Rooms.MessagesAsync("lobby")).Select(message =>
                        message.Text + string.Concat(message.Reactions.Select(one => one.Emoji))
                    )
                )
                .Trim()
                .Replace("  ", " ", StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_corrected_mapping_takes_a_conversation_from_the_former_account()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        var archive = files.Archive(
            """{"kind":"room","direct":["ann","bob"],"source":"d1"}""",
            Message(1, "ann", "secret")
        );
        var (wrong, right) = (RoomName.Direct("ann", "stone"), RoomName.Direct("ann", "smith"));
        await node.Rooms.JoinAsync(right, "ann");
        await ImportAsync("stone");
        await node.Rooms.SayAsync(wrong, "ann", "own");

        await ImportAsync("smith");
        await ImportAsync("smith");

        await TestCluster.UntilAsync("the withdrawal", () => TextsAsync(wrong, "stone"), texts => texts == "own");
        await TestCluster.UntilAsync("the import", () => TextsAsync(right, "smith"), texts => texts == "secret");

        Task ImportAsync(string bob) =>
            node.Get<IChatHistory>()
                .ImportAsync(archive, new() { Users = new Dictionary<string, string> { ["bob"] = bob } });

        async Task<string> TextsAsync(string room, string reader) =>
            string.Join(' ', (await node.Rooms.MessagesAsync(room, reader: reader)).Select(message => message.Text));
    }

    [Theory]
    [InlineData("nothing", false)]
    [InlineData("an imported message", true)]
    [InlineData("a message from here", true)]
    public async Task A_late_mapping_leaves_one_conversation_unless_the_earlier_has_more(string more, bool keepsBoth)
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        var history = node.Get<IChatHistory>();
        string[] lines =
        [
            """{"kind":"room","direct":["ann","bob"],"source":"d1"}""",
            Message(1, "ann", "first"),
            Message(2, "bob", "second"),
        ];
        await history.ImportAsync(files.Archive(lines));
        if (more == "a message from here")
            await node.Rooms.SayAsync(s_direct, "ann", "own");

        await history.ImportAsync(
            files.Archive(more == "an imported message" ? [lines[0], lines[2]] : lines),
            new() { Users = new Dictionary<string, string> { ["bob"] = "b2" } }
        );

        string[] expected = [RoomName.Direct("ann", "b2"), .. keepsBoth ? [s_direct] : (string[])[]];
        Assert.Equal(expected.Order(), (await node.Rooms.RoomsOfAsync("ann")).Select(own => own.Room).Order());
    }

    [Fact]
    public async Task A_mapping_to_ids_that_no_account_has_is_rejected()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        files.Store = $"sqlite:{net.Store}";
        await node.Rooms.JoinAsync("yard", "a1");
        await node.Get<ActorCluster.Membership.NodeState>()
            .AdminConnection.TransactAsync(db => db.RunAsync("CREATE TABLE AspNetUsers AS SELECT 'a1' AS Id"));
        var archive = files.Archive(Room("lobby"), Message(1, "ann", "old"));

        var (code, said) = await files.TryImportAsync(archive, "--users", files.Write("users.csv", "ann,A1"));

        Assert.Equal(64, code);
        Assert.Contains("ann: A1", said, StringComparison.Ordinal);
        await files.TryImportAsync(archive, "--users", files.Write("users.csv", "ann,a1"));
        Assert.Equal("a1", (await node.Rooms.MessagesAsync("lobby")).Single().User);
    }

    [Fact]
    [Trait(Needs.Name, Needs.Postgres)]
    public async Task Small_rooms_share_their_commits()
    {
        using var server = new PostgresServer();
        using var files = new HistoryFiles { Store = $"postgres:{server.ConnectionString}" };
        var lines = Enumerable
            .Range(1, 200)
            .SelectMany(n => new[] { Room($"room{n}"), Message(1, "ann", $"{n}a"), Message(2, "bob", $"{n}b") });

        await files.ImportAsync(files.Archive(lines));

        Assert.InRange((long)server.Execute("SELECT count(DISTINCT xmin::text) FROM actorcluster.ac_journal")!, 1, 60);
        Assert.Equal(400, TextsOf(await files.ExportAsync()).Distinct().Count());
    }

    [Fact]
    public async Task A_room_that_is_in_use_during_an_import_gets_each_message_once()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        await node.Rooms.JoinAsync("lobby", "eve");
        var old = Enumerable.Range(1, 8_000).Select(n => $"old {n}").ToList();
        var archive = files.Archive([Room("lobby"), .. old.Select((text, n) => Message(n + 1, "ann", text))]);

        var importing = node.Get<IChatHistory>().ImportAsync(archive, new() { Appends = true });
        List<string> live = [];
        while (!importing.IsCompleted)
        {
            var once = Guid.NewGuid();
            live.Add($"live {live.Count}");
            await TestNet.AnswerAsync(() => node.Rooms.SayAsync("lobby", "eve", live[^1], once));
            // Bursts alternate with gaps, into which a batch must fit.
            await Task.Delay(live.Count % 10 == 0 ? live.Count : 0);
        }

        Assert.Equal(old.Count, (await importing).Messages);
        files.Store = $"sqlite:{net.Store}";
        var texts = TextsOf(await files.ExportAsync());
        Assert.Equal(old, texts.Where(text => text[0] == 'o'));
        Assert.Equal(live, texts.Where(text => text[0] == 'l'));
    }

    [Fact]
    public async Task A_later_import_undoes_nothing_that_was_done_here()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        files.Store = $"sqlite:{net.Store}";
        const string State = ""","topic":"theirs","pins":[1]""";
        await files.ImportAsync(files.Archive(Room("lobby", State), Message(1, "ann", "first")));
        var node = (await net.StartInOrderAsync("one"))[0];
        var pinned = (await node.Rooms.PinnedMessagesAsync("lobby")).Single();
        await node.Rooms.UnpinMessageAsync("lobby", "ann", pinned.Seq);
        await node.Rooms.DoAsync("lobby", "ann", RoomAct.Remove, "bob");
        await node.Rooms.DoAsync("lobby", "ann", RoomAct.Topic, text: "ours");
        await node.Rooms.JoinAsync("lobby", "eve");
        await node.Rooms.SayAsync("lobby", "eve", "unread");

        var report = await files.ImportAsync(
            files.Archive(Room("lobby", State), Message(1, "ann", "first"), Message(2, "ann", "second"))
        );

        Assert.Equal(["ann", "eve"], await node.Rooms.MembersAsync("lobby"));
        Assert.Equal("ours", (await node.Rooms.InfoAsync("lobby"))!.Topic);
        Assert.Empty(await node.Rooms.PinnedMessagesAsync("lobby"));
        Assert.Equal(1, (await node.Rooms.RoomsOfAsync("ann")).Single().Unread);
        Assert.Equal(0, (await node.Rooms.RoomsOfAsync("eve")).Single().Unread);
        Assert.Equal(1, (int?)report["changed"]!["kept-longer"]);
    }

    [Fact]
    public async Task An_erased_user_does_not_come_back()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        files.Store = $"sqlite:{net.Store}";
        await node.Rooms.JoinAsync("other", "bob");
        await node.Get<IUserData>().EraseAsync("bob");

        await files.ImportAsync(
            files.Archive(
                """{"kind":"user","user":"bob","name":"secret"}""",
                Room("lobby"),
                Message(1, "bob", "secret"),
                Message(2, "ann", "reply", ""","reply":1,"reactions":{"🤫":["bob"]}"""),
                """{"kind":"room","direct":["ann","bob"]}""",
                Message(1, "bob", "secret")
            )
        );

        var lines = await files.ExportAsync();
        Assert.DoesNotContain("secret", string.Concat(lines), StringComparison.Ordinal);
        Assert.Empty(await node.Rooms.RoomsOfAsync("bob"));
        Assert.True((await node.Rooms.MessagesAsync("lobby"))[^1] is { Of: > 0, Reactions: [] });
    }

    [Theory]
    [InlineData(null)]
    [InlineData("ann,a1")]
    [InlineData("ann,a1\nbob,again")]
    public async Task A_later_import_does_not_bring_an_erased_user_back_under_another_id(string? later)
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        var node = (await net.StartInOrderAsync("one"))[0];
        files.Store = $"sqlite:{net.Store}";
        var archive = files.Archive(
            """{"kind":"room","direct":["ann","bob"],"source":"D1"}""",
            Message(1, "bob", "secret")
        );
        string[] first = ["--users", files.Write("first.csv", "ann,a1\nbob,b1")];
        await files.ImportAsync(archive, first);
        await node.Get<IUserData>().EraseAsync("b1");
        string[] flags = later is null ? [] : ["--users", files.Write("later.csv", later)];

        var dry = await files.TryImportAsync(archive, [.. flags, "--dry-run"]);
        var real = await files.TryImportAsync(archive, flags);
        await files.ImportAsync(archive, first);

        Assert.Equal((1, 64), (dry.Code, real.Code));
        Assert.All([dry.Said, real.Said], said => Assert.Contains("bob,b1", said, StringComparison.Ordinal));
        Assert.DoesNotContain("secret", TextsOf(await files.ExportAsync()));
    }

    [Fact]
    public async Task A_user_s_export_has_each_imported_reaction_once()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        files.Store = $"sqlite:{net.Store}";
        await files.ImportAsync(
            files.Archive(Room("lobby"), Message(1, "ann", "a", ""","reactions":{"👍":["ann","bob"]}"""))
        );
        var node = (await net.StartInOrderAsync("one"))[0];
        var seq = (await node.Rooms.MessagesAsync("lobby")).Single().Seq;
        await node.Rooms.ReactAsync("lobby", "bob", seq, "🎉");

        var reactions = (await ExportOfAsync(node, "bob")).Where(entry => $"{entry!["kind"]}" == "reacted");

        Assert.Equal([$"🎉 {seq}", $"👍 {seq}"], reactions.Select(entry => $"{entry!["text"]} {entry["of"]}"));
    }

    [Fact]
    public async Task A_user_of_a_long_history_is_exported_and_erased_whole()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output);
        files.Store = $"sqlite:{net.Store}";
        const int Span = UserSpans.Size;
        int[] bobs = [1, (2 * Span) + 100, (3 * Span) + 500];
        var messages = Enumerable
            .Range(1, bobs[^1])
            .Select(id => bobs.Contains(id) ? Message(id, "bob", $"secret {id}") : Message(id, "ann", "a"));
        await files.ImportAsync(files.Archive([Room("lobby"), .. messages]));
        var node = (await net.StartInOrderAsync("one"))[0];
        var spans = new UserSpans(node.Node.Store, new(node.Node.Store));
        await TestCluster.UntilAsync(
            "the second span is skipped",
            () => spans.RangesOfAsync("bob"),
            ranges => ranges is [_, { After: 2 * Span }, ..]
        );

        var exported = await ExportOfAsync(node, "bob");
        var erasure = await node.Get<IUserData>().EraseAsync("bob");

        Assert.Equal(
            bobs.Select(id => $"secret {id}"),
            exported.Select(entry => (string?)entry!["text"]).OfType<string>()
        );
        Assert.Equal((true, bobs.Length), (erasure.IsDone, erasure.Messages));
        Assert.DoesNotContain(TextsOf(await files.ExportAsync()), text => text.StartsWith('s'));
    }

    [Fact]
    public async Task The_tool_applies_the_retention_of_the_nodes_and_refuses_beside_too_old_ones()
    {
        using var files = new HistoryFiles();
        await using var net = new TestNet(output)
        {
            Settings = (_, options) => options.Retention.JournalAge = TimeSpan.FromDays(7),
        };
        var node = (await net.StartInOrderAsync("one"))[0];
        files.Store = $"sqlite:{net.Store}";
        var archive = files.Archive(Room("lobby"), Message(1, "ann", "expired"), Message(29 * 86_400, "ann", "kept"));

        Assert.Matches("JournalAge, which is 7 days.*line 3", (await files.TryImportAsync(archive)).Said);
        Assert.Null(await node.Rooms.InfoAsync("lobby"));
        Assert.Equal(1, (int?)(await files.ImportAsync(archive, "--skip-expired"))["skipped"]!["expired"]);
        Assert.Equal("kept", (await node.Rooms.MessagesAsync("lobby")).Single().Text);

        using var store = new TestStore(node.Node.Store);
        store.Execute("UPDATE ac_life SET roles = 'actorcluster:tasks'");
        foreach (
            var flags in (string[][])
                [
                    [],
                    ["--dry-run"],
                ]
        )
            Assert.Contains(
                "Node one runs a release older than 0.5.0",
                (await files.TryImportAsync(archive, flags)).Said,
                StringComparison.Ordinal
            );
    }

    private async Task CopyAsync(bool onPostgres)
    {
        using var server = onPostgres ? new PostgresServer() : null;
        using var files = new HistoryFiles();
        await using TestNet there = new(output),
            here = new(output);
        server?.Execute("CREATE DATABASE copy");
        var original = there.Start("original", server?.ConnectionString);
        var copy = here.Start("copy", server is null ? null : $"{server.ConnectionString};Database=copy");
        await Task.WhenAll(original.ServesWithAsync(), copy.ServesWithAsync());
        var (rooms, round) = (original.Rooms, 0);
        await FillAsync(original);

        var first = await MoveAsync();

        Assert.Equal((3, 8, 1, 2, 1), (first.Rooms, first.Messages, first.Replies, first.Reactions, first.Files));
        Assert.Empty(first.Notes);
        var file = (await copy.Rooms.MessagesAsync("lobby")).SelectMany(message => message.Files).Single();
        Assert.Equal("plan"u8.ToArray(), await copy.Rooms.DownloadAsync("lobby", file.Id));
        Assert.Equal(
            ["after bob's join"],
            (await copy.Rooms.MessagesAsync(s_private, reader: "bob")).Select(one => one.Text)
        );
        Assert.Single(await copy.Rooms.SearchAsync("bob", "xylophone"));

        var messages = await rooms.MessagesAsync("lobby");
        await rooms.EditAsync("lobby", "ann", messages[0].Seq, "edited again");
        await rooms.ReactAsync("lobby", "bob", messages[0].Seq, "👍", isOff: true);
        await rooms.DeleteAsync("lobby", "ann", messages.Single(message => message.Files.Count > 0).Seq);
        await rooms.LeaveAsync("lobby", "bob");
        await rooms.SayAsync("lobby", "ann", "new");

        Assert.Equal(1, (await MoveAsync()).Messages);
        Assert.Null(await copy.Rooms.DownloadAsync("lobby", file.Id));
        Assert.Equal(0, (await MoveAsync()).Rooms);

        async Task<HistoryReport> MoveAsync()
        {
            var (archive, again) = (files.PathOf($"archive{++round}"), files.PathOf($"again{round}"));
            await original.Get<IChatHistory>().ExportAsync(archive);
            var dry = await copy.Get<IChatHistory>().ImportAsync(archive, new() { IsDryRun = true });
            var report = await copy.Get<IChatHistory>().ImportAsync(archive);
            await copy.Get<IChatHistory>().ExportAsync(again);
            Assert.Equal(
                JsonSerializer.Serialize(report, ArchiveJson.Options),
                JsonSerializer.Serialize(dry with { IsDryRun = false }, ArchiveJson.Options)
            );
            Assert.Equal(ContentsOf(archive), ContentsOf(again));
            foreach (var user in (string[])["ann", "bob", "eve"])
                Assert.Equal(await rooms.RoomsOfAsync(user), await copy.Rooms.RoomsOfAsync(user));
            return report;
        }
    }

    internal static async Task<JsonArray> ExportOfAsync(TestNode node, string user)
    {
        using var file = new MemoryStream();
        await node.Get<IUserData>().ExportAsync(user, file);
        using var zip = new ZipArchive(file);
        return JsonNode.Parse(zip.Entries.Single(entry => entry.Name == "messages.json").Open())!.AsArray();
    }

    private static List<string> ContentsOf(string folder) =>
        [
            .. Directory
                .GetFiles(folder, "*", SearchOption.AllDirectories)
                .Order()
                .SelectMany(path => File.ReadLines(path).Prepend(Path.GetRelativePath(folder, path))),
        ];

    private static async Task FillAsync(TestNode node)
    {
        var rooms = node.Rooms;
        var data = JsonElement.Parse("""{"price":1.50,"sign":"😀"}""");
        await node.Get<IChatHost>().Store.SetDisplayNameAsync("ann", "Ann Lee");
        await rooms.CreateAsync("lobby", "ann", "The lobby", "All things");
        await rooms.JoinAsync("lobby", "bob");
        await rooms.DoAsync("lobby", "ann", RoomAct.Moderator, "bob");
        await rooms.DoAsync("lobby", "ann", RoomAct.Ban, "spam");
        await rooms.SetDataAsync("lobby", "ann", "shop", data);
        var first = (await rooms.SayAsync("lobby", "ann", "draft")).Seq;
        await rooms.EditAsync("lobby", "ann", first, "a xylophone for @bob");
        await rooms.ReactAsync("lobby", "bob", first, "👍");
        await rooms.ReactAsync("lobby", "ann", first, "👍");
        await rooms.PinMessageAsync("lobby", "bob", first);
        await rooms.ReadUpToAsync("lobby", "bob", first);
        await rooms.SendAsync(
            "lobby",
            "bob",
            new("reply")
            {
                ReplyTo = first,
                Type = "offer",
                Data = data,
            }
        );
        await rooms.SendAsync(
            "lobby",
            "ann",
            new("") { Files = [await rooms.UploadAsync("lobby", "ann", "plan.txt", "plan"u8.ToArray())] }
        );
        await rooms.DeleteAsync("lobby", "bob", (await rooms.SayAsync("lobby", "bob", "regret")).Seq);
        await rooms.StreamAsync("lobby", "ann", ((string[])["in ", "pieces"]).ToAsyncEnumerable());
        await rooms.CreateAsync(s_private, "ann");
        await rooms.SayAsync(s_private, "ann", "before bob's join");
        await rooms.DoAsync(s_private, "ann", RoomAct.Invite, "bob");
        await rooms.DoAsync(s_private, "ann", RoomAct.Invite, "eve");
        await rooms.JoinAsync(s_private, "bob");
        await rooms.SayAsync(s_private, "ann", "after bob's join");
        await rooms.DoAsync(s_private, "ann", RoomAct.Close);
        await rooms.SayAsync(s_direct, "bob", "between us");
        await rooms.BlockAsync("ann", "bob");
        await rooms.CreateAsync("deleted", "ann");
        await rooms.DeleteRoomAsync("deleted", "ann");
    }

    private sealed class Recorder(ConcurrentQueue<string> handled) : IFeedHandler
    {
        public Task HandleAsync(FeedEvent feedEvent, CancellationToken cancel)
        {
            handled.Enqueue(feedEvent.Entry.Text);
            return Task.CompletedTask;
        }
    }
}
