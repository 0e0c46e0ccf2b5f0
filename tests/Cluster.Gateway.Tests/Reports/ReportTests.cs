using ActorCluster.ChatRooms;
using ActorCluster.Client;
using ActorCluster.Reports;

namespace ActorCluster.Gateway.Tests.Reports;

public sealed class SqliteReportTests(ReportApp app) : ReportTests(app), IClassFixture<ReportApp>;

[Trait(Needs.Name, Needs.Postgres)]
public sealed class PostgresReportTests(PostgresReportApp app) : ReportTests(app), IClassFixture<PostgresReportApp>;

/// <summary>The model covers who may report, see and decide what.</summary>
public abstract class ReportTests(ReportApp app)
{
    [Fact]
    public async Task A_report_keeps_its_copy_and_each_side_learns_its_part_of_the_decision()
    {
        await app.JoinAsync("garden", "olga", "ann", "sam");
        await using var olga = await app.ConnectAsync("olga");
        await using var ann = await app.ConnectAsync("ann");
        await using var sam = await app.ConnectAsync("sam");
        var seq = await app.SayAsync("garden", "sam", "Insult");

        var id = await ann.Reports.ReportMessageAsync("garden", seq, " Rude\n");
        Assert.Equal(id, await ann.Reports.ReportMessageAsync("garden", seq, "Rude"));
        await app.Rooms.EditAsync("garden", "sam", seq, "Compliment");

        var report = Assert.Single((await olga.Reports.ListOpenAsync()).Reports);
        Assert.Equal(
            (id, "garden", "sam", "ann", "Rude", "Insult"),
            (report.Id, report.Room, report.User, report.Reporter, report.Reason, report.Message?.Text)
        );
        var decision = new ModeratorDecision
        {
            Deletes = true,
            Bans = true,
            Reason = "Be kind",
        };
        await olga.Reports.DecideAsync(id, decision);
        await olga.Reports.DecideAsync(id, decision);
        Assert.Equal(
            ErrorCodes.NotFound,
            (await Assert.ThrowsAsync<CommandRefusedException>(() => olga.Reports.DecideAsync(id, new()))).Code
        );

        Assert.Equal(
            ("", RoomRefusal.Removed),
            (await app.TextsAsync("garden"), (await app.Rooms.JoinAsync("garden", "sam")).Refusal)
        );
        var (ofAnn, ofSam) = (
            Assert.Single(await ann.Reports.DecisionsAsync()),
            Assert.Single(await sam.Reports.DecisionsAsync())
        );
        Assert.Equal((id, true, null), (ofAnn.Report, ofAnn.IsUpheld, ofAnn.Decision));
        Assert.Equal((0, decision, "Insult"), (ofSam.Report, ofSam.Decision, ofSam.Message?.Text));
    }

    [Fact]
    public async Task Many_reports_of_one_message_do_not_bury_the_others()
    {
        await app.JoinAsync("square", "warden", "troll", "pat");
        await using var warden = await app.ConnectAsync("warden");
        await using var pat = await app.ConnectAsync("pat");
        var first = await pat.Reports.ReportMessageAsync(
            "square",
            await app.SayAsync("square", "troll", "One"),
            "Spam"
        );
        var seq = await app.SayAsync("square", "troll", "Two");
        for (var reason = 0; reason < 8; reason++)
            await pat.Reports.ReportMessageAsync("square", seq, $"Reason {reason}");

        var queue = (await warden.Reports.ListOpenAsync("square")).Reports;

        Assert.Equal([8, 8, 8, 8, 8, 1], queue.Select(report => report.Count));
        await warden.Reports.DecideAsync(queue[0].Id, new());
        Assert.Equal(first, Assert.Single((await warden.Reports.ListOpenAsync("square")).Reports).Id);
    }

    [Fact]
    public async Task A_removal_covers_its_period_in_the_rooms_that_its_moderator_moderates()
    {
        var conversation = RoomName.Direct("spammer", "vic");
        await app.JoinAsync("own", "mod", "spammer", "vic");
        await app.JoinAsync("left", "mod", "spammer");
        await app.JoinAsync("foreign", "vic", "spammer", "mod");
        await app.JoinAsync(conversation, "spammer");
        await app.SayAsync("own", "spammer", "Early");
        var since = (await app.Rooms.HistoryAsync("own"))[^1].At.AddMilliseconds(1);
        await Eventually.IsAsync("the period begins", () => DateTimeOffset.UtcNow > since, () => "");
        Dictionary<string, long> reports = [];
        foreach (var room in (string[])["own", "left", "foreign", conversation])
        {
            var seq = await app.SayAsync(room, "spammer", "Spam");
            reports[room] = await app.Reports.ReportMessageAsync(room, room == "left" ? "mod" : "vic", seq, "Spam");
        }
        var about = await app.SayAsync("own", "vic", "About spammer");
        await app.Rooms.ReactAsync("own", "spammer", about, "💩");
        await app.Rooms.ReactAsync("own", "mod", about, "👍");
        await app.Rooms.LeaveAsync("left", "spammer");

        var since1970 = since.ToUnixTimeMilliseconds();
        Assert.Equal(
            "{}",
            $"{await app.PostAsync("mod", $"reports/{reports["own"]}/decision", $$"""{"remove":true,"ban":true,"since":{{since1970}}}""")}"
        );

        await UntilAsync("Early, About spammer |  | Spam | Spam");
        await Eventually.IsAsync(
            "only the moderator's reaction is left",
            async () => (await app.Rooms.MessagesAsync("own"))[^1].Reactions is [{ Emoji: "👍" }],
            () => ""
        );
        Assert.Null((await app.Rooms.InboxOfAsync("mod")).Single(entry => entry.Room == "left").LastMessage);
        Assert.Equal(RoomRefusal.Removed, (await app.Rooms.JoinAsync("left", "spammer")).Refusal);
        Assert.Equal(
            [conversation, "foreign"],
            (await app.Reports.ListOpenAsync()).Where(report => report.User == "spammer").Select(report => report.Room)
        );

        await app.PostAsync("admin", $"reports/{reports[conversation]}/decision", """{"remove":true}""");
        await UntilAsync("About spammer |  |  | ");
        Assert.Equal(
            (await app.Rooms.HistoryAsync(conversation)).Single(entry => entry.Kind == RoomEntryKind.Said).At,
            (await app.Rooms.InboxOfAsync("vic")).Single(entry => entry.Room == conversation).At
        );

        async Task UntilAsync(string expected)
        {
            var texts = "";
            await Eventually.IsAsync(
                expected,
                async () =>
                    (texts = string.Join(" | ", await Task.WhenAll(reports.Keys.Select(app.TextsAsync)))) == expected,
                () => texts
            );
        }
    }

    [Fact]
    public async Task A_ban_from_a_deleted_room_is_refused()
    {
        await app.JoinAsync("pills", "dealer", "pia");
        var id = await app.Reports.ReportUserAsync("pills", "pia", "dealer", "Spam");
        await app.Rooms.DeleteRoomAsync("pills", "dealer");

        var reply = await app.PostAsync("admin", $"reports/{id}/decision", """{"ban":true}""");

        Assert.StartsWith("The room has been deleted.", $"{reply["detail"]}");
    }

    [Fact]
    public async Task Another_reason_is_a_new_report_and_so_is_the_same_after_a_dismissal()
    {
        await app.JoinAsync("again", "rita", "tom");
        var first = await app.Reports.ReportUserAsync("again", "rita", "tom", "Rude");
        var second = await app.Reports.ReportUserAsync("again", "rita", "tom", "Now threats");
        var seq = await app.SayAsync("again", "tom", "Hm");
        await app.Reports.DecideAsync(await app.Reports.ReportMessageAsync("again", "rita", seq, "Spam"), new());

        var third = await app.Reports.ReportMessageAsync("again", "rita", seq, "Spam");

        Assert.Equal([third, second, first], (await app.Reports.ListOpenAsync("again")).Select(report => report.Id));
    }

    [Fact]
    public async Task A_moderator_cannot_ban_an_owner_by_a_removal_and_no_ban_names_them()
    {
        await app.JoinAsync("theirs", "boss", "deputy");
        await app.JoinAsync("shared", "deputy", "boss");
        await app.Rooms.DoAsync("theirs", "boss", RoomAct.Moderator, "deputy");
        const string Decision = """{"ban":true,"remove":true}""";
        var inTheirs = await app.Reports.ReportMessageAsync(
            "theirs",
            "deputy",
            await app.SayAsync("theirs", "boss", "Spam"),
            "Spam"
        );
        var inShared = await app.Reports.ReportMessageAsync(
            "shared",
            "deputy",
            await app.SayAsync("shared", "boss", "Spam"),
            "Spam"
        );

        Assert.Contains(
            "can ban an owner",
            $"{await app.PostAsync("deputy", $"reports/{inTheirs}/decision", Decision)}"
        );
        await app.PostAsync("deputy", $"reports/{inShared}/decision", Decision);

        await Eventually.IsAsync(
            "the removal",
            async () => await app.TextsAsync("theirs") == "",
            () => "it has not happened"
        );
        Assert.Contains("boss", await app.Rooms.MembersAsync("theirs"));
        Assert.Equal("", (await app.Rooms.HistoryAsync("shared")).Single(entry => entry.Act == RoomAct.Ban).User);
    }

    [Fact]
    public async Task Handlers_and_webhooks_learn_of_a_report_and_its_decision_also_after_a_failure()
    {
        await app.JoinAsync("hooked", "una", "wes");
        var id = await app.Reports.ReportMessageAsync(
            "hooked",
            "una",
            await app.SayAsync("hooked", "wes", "Evidence"),
            "flaky"
        );
        await app.Reports.DecideAsync(id, new() { Deletes = true, Reason = "Rule 1" });

        var (calls, posts) = (
            app.Handler.Where(call => call.Report.Id == id),
            app.Webhooks.Where(body => (long)body["data"]!["report"]! == id)
        );
        await Eventually.IsAsync(
            "all are told",
            () => calls.Count() == 2 && posts.Count() == 2,
            () => $"{calls.Count()} calls, {posts.Count()} posts"
        );
        Assert.Equal(
            ["decided Evidence", "opened Evidence"],
            calls.Select(call => $"{call.What} {call.Report.Message?.Text}").Order()
        );
        Assert.Equal(
            $$$"""{"room":{"kind":"public","name":"hooked"},"report":{{{id}}},"user":"wes","reporter":"una","reason":"flaky","seq":3,"text":"Evidence","decision":{"moderator":"","delete":true,"ban":false,"remove":false,"reason":"Rule 1"}}""",
            posts.Single(body => (string?)body["type"] == "report.decided")["data"]!.ToJsonString()
        );
    }

    [Fact]
    public async Task Of_a_thousand_reports_a_user_can_make_a_hundred_which_come_in_pages()
    {
        await app.JoinAsync("flood", "owen", "pest", "quinn");
        var seqs = await Task.WhenAll(
            Enumerable.Range(0, 1_000).Select(number => app.SayAsync("flood", "quinn", new string('é', 2_000) + number))
        );
        List<string> rejections = [];
        foreach (var some in seqs.Chunk(20))
            rejections.AddRange(
                (
                    await Task.WhenAll(
                        some.Select(seq =>
                            app.PostAsync("pest", $"rooms/flood/messages/{seq}/reports", """{"reason":"x"}""")
                        )
                    )
                ).Select(reply => $"{reply["detail"]}")
            );

        Assert.Equal(900, rejections.Count(text => text.Contains("100 reports")));
        await using var owen = await app.ConnectAsync("owen");
        var first = await owen.Reports.ListOpenAsync("flood", limit: 100);
        List<long> ids = [.. first.Reports.Select(report => report.Id)];
        for (var page = first; page.Before > 0; ids.AddRange(page.Reports.Select(report => report.Id)))
            page = await owen.Reports.ListOpenAsync("flood", page.Before, limit: 100);
        Assert.Equal((true, 100, 100), (first.Reports.Count < 100, ids.Count, ids.Distinct().Count()));
    }

    [Theory]
    [InlineData("rooms/input/messages/3/reports", "{}", "The reason needs 1 to 1000")]
    [InlineData("rooms/input/messages/3/reports", """{"reason":" \n"}""", "The reason needs 1 to 1000")]
    [InlineData("rooms/input/messages/3/reports", """{"reason":"a\u0000"}""", "U+0000")]
    [InlineData("rooms/input/messages/3/reports", """{"reason":7}""", "reason must be a string")]
    [InlineData("rooms/input/messages/3/reports", """{"Reason":"x"}""", "it is called reason")]
    [InlineData("rooms/input/messages/99/reports", """{"reason":"x"}""", "no such message")]
    [InlineData("rooms/input/reports", """{"reason":"x"}""", "either a message's seq")]
    [InlineData("private/secret/messages/1/reports", """{"reason":"x"}""", "You are not in")]
    [InlineData("reports/1/decision", """{"action":"ban"}""", "there is no field")]
    [InlineData("reports/1/decision", """{"ban":"yes"}""", "ban must be true or false")]
    [InlineData("reports/1/decision", """{"remove":true,"since":1799000000}""", "seconds")]
    [InlineData("reports/1/decision", """{"delete":true,"since":1799000000000}""", "only to a removal")]
    [InlineData("reports/1/decision", "{}", "no such open report")]
    public async Task A_mistake_is_named(string path, string body, string cause)
    {
        await app.JoinAsync("input", "ida");

        Assert.Contains(cause, $"{(await app.PostAsync("ida", path, body))["detail"]}");
    }

    [Fact]
    public async Task An_interrupted_decision_is_carried_out_and_an_expired_report_deleted()
    {
        await app.JoinAsync("crash", "kay", "lou");
        var id = await app.Reports.ReportMessageAsync(
            "crash",
            "kay",
            await app.SayAsync("crash", "lou", "Spam"),
            "Spam"
        );
        var (store, node) = (app.Get<ReportsFeature>().Store, app.Get<Membership.NodeState>());
        var report = (await store.FindAsync(id))! with { Decision = new() { Deletes = true } };

        await store.DecideAsync(report, [], new(["crash"], [], After: 0));
        await node.AdminConnection.TransactAsync(db =>
            db.RunAsync($"UPDATE {node.Store.Table("ac_report")} SET at = 1 WHERE id = {id}")
        );
        await store.TrimAsync(TimeSpan.FromDays(1));
        await node.AdminConnection.TransactAsync(db =>
            db.RunAsync($"UPDATE {node.Store.Table("ac_decision")} SET at = 1 WHERE id = {id}")
        );

        await Eventually.IsAsync(
            "it is done",
            async () => await store.UnfinishedAsync(default) is [],
            () => "it is not"
        );
        Assert.Equal("", await app.TextsAsync("crash"));
        await store.TrimAsync(TimeSpan.FromDays(1));
        var left = $"SELECT count(*) FROM {node.Store.Table("ac_decision")} WHERE id = {id}";
        Assert.Equal(
            (null, 0),
            (await store.FindAsync(id), await node.AdminConnection.ReadAsync(db => db.CountAsync(left)))
        );
    }

    [Theory]
    [InlineData(1)]
    [InlineData(30)]
    public async Task Any_number_of_blocks_hides_those_authors_from_counts_and_previews(int blocks)
    {
        var (room, user) = ($"blocks{blocks}", $"reader{blocks}");
        await app.JoinAsync(room, user, "friend", "troll0");
        await app.SayAsync(room, "friend", "Ignore troll0");
        await Task.WhenAll(Enumerable.Range(0, 150).Select(_ => app.SayAsync(room, "troll0", "Noise")));

        await Task.WhenAll(Enumerable.Range(0, blocks).Select(number => app.Rooms.BlockAsync(user, $"troll{number}")));

        var entry = (await app.Rooms.InboxOfAsync(user)).Single(listed => listed.Room == room);
        Assert.Equal((1, "Ignore troll0"), (entry.Unread, entry.LastMessage?.Text));
    }
}
